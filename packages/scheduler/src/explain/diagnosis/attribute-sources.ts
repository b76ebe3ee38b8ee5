/**
 * Finds the resource agent that sets a node attribute, such as `ping` for `pingd`. If a rule bans a node because of
 * such an attribute, the real cause is that the agent is not running or that its check fails, not the rule.
 */
import { listed } from '@nyx/foundation';
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { PrimitiveModel } from '../../model/resource.ts';
import { configuredPrimitives } from '../../simulate/model-names.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import { failuresBehind } from './failures.ts';
import { nodeTrouble } from './nodes.ts';
import { stoppedOnPurpose } from './requests.ts';
import type { Survey } from './survey.ts';

interface Measure {
  /** Returns the name of the node attribute that the resource sets. */
  readonly attribute: (resource: PrimitiveModel) => string;
  /** Returns a phrase that describes what the agent measures. It is printed after the resource name. */
  readonly tells: (resource: PrimitiveModel) => string;
}

/** The node attributes that each agent type sets, according to the agent's metadata. */
const MEASURES: Readonly<Record<string, readonly Measure[]>> = {
  ping: [
    {
      attribute: ({ parameters }) => parameters.name ?? 'pingd',
      tells: ({ parameters }) =>
        `counts which of its hosts answer (${parameters.host_list ?? 'host_list'}): look at the network between them and the nodes`,
    },
  ],
  ethmonitor: [
    {
      attribute: ({ parameters }) => parameters.name ?? `ethmonitor-${parameters.interface}`,
      tells: ({ parameters }) => `watches the link of ${parameters.interface ?? 'an interface'}: look at that`,
    },
  ],
  pgsql: [
    { attribute: ({ id }) => `${id}-status`, tells: () => 'tells there how PostgreSQL replicates' },
    { attribute: ({ id }) => `${id}-data-status`, tells: () => 'tells there how old the data is' },
  ],
  SAPInstance: [
    {
      attribute: ({ parameters }) => `runs_ers_${parameters.InstanceName?.split('_')[0]}`,
      tells: () => 'tells there where the enqueue replication runs',
    },
  ],
  HealthCPU: [{ attribute: () => '#health-cpu', tells: () => 'watches the idle time of the processors' }],
  HealthIOWait: [{ attribute: () => '#health-iowait', tells: () => 'watches how long the processors wait for disks' }],
  HealthSMART: [{ attribute: () => '#health-smart', tells: () => 'asks the disks for their health' }],
  attribute: [
    { attribute: ({ id, parameters }) => parameters.name ?? `opa-${id}`, tells: () => 'sets it while it runs' },
  ],
};

const setBy = (primitive: PrimitiveModel): readonly Measure[] => MEASURES[primitive.agent.type] ?? [];

/** Returns the names of the node attributes that the configured resources are known to set. */
export const attributesSet = (model: ClusterModel): ReadonlySet<string> =>
  new Set(
    configuredPrimitives(model).flatMap(({ primitive }) => setBy(primitive).map((each) => each.attribute(primitive))),
  );

/** Explains why a node attribute has its value, or is unset, on the node. Empty if there is nothing to add. */
export function attributeCauses(survey: Survey, attribute: string, node: string): readonly Cause[] {
  for (const { primitive } of configuredPrimitives(survey.model)) {
    const measure = setBy(primitive).find((each) => each.attribute(primitive) === attribute);
    if (!measure) continue;
    const members = survey.members(primitive.id);
    if (members.some(({ currentNodes }) => currentNodes.includes(node))) {
      return [plainCause(`${attribute} comes from ${primitive.id}, which ${measure.tells(primitive)}`)];
    }
    return [
      {
        key: `${attribute} comes from ${primitive.id}, which does not run`,
        nodes: [node],
        say: (nodes) => `${attribute} comes from ${primitive.id}, which does not run on ${listed(nodes)}`,
        remedy: remedy({ command: `why-not ${primitive.id} ${node}` }),
        behind: whyAbsent(survey, primitive.id, node),
      },
    ];
  }
  const isSet = survey.model.nodes.some(({ name }) => survey.attribute(name, attribute) !== null);
  return isSet || attribute.startsWith('#') ? [] : [unset(attribute)];
}

/** Checks the common reasons why the resource that sets an attribute is not running on the node. */
function whyAbsent(survey: Survey, resource: string, node: string): readonly Cause[] {
  const trouble = nodeTrouble(survey, node);
  if (trouble) return [trouble];
  const [member] = survey.members(resource).filter(({ nextNode }) => nextNode === null);
  const parts = member?.candidates.find((each) => each.node === node)?.contributions ?? [];
  if (!member) return [];
  if (parts.some(({ kind }) => kind === 'target-role')) return [stoppedOnPurpose(survey, resource)];
  return failuresBehind(survey, member, node);
}

/** Returns the cause "no resource sets this attribute", which is typical after the resource was removed. */
function unset(attribute: string): Cause {
  const types = Object.keys(MEASURES).filter((type) => DEFAULT_NAMES[type] === attribute);
  const such = types.length === 0 ? '' : `, as one of the agent ${types.join(' or ')} does`;
  return plainCause(`no resource of the configuration sets ${attribute}, and no node has it`, {
    remedy: remedy({ instructions: `add a resource that sets ${attribute}${such}, or take the constraint out` }),
  });
}

/** The attribute name that each agent uses by default. */
const DEFAULT_NAMES: Readonly<Record<string, string>> = { ping: 'pingd' };
