/**
 * Who sets a node attribute: agents that measure something write what they find there, and rules read it. What is amiss is then that the
 * agent does not run, or what it measures, and not the rule.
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
  /** The name of the attribute that the resource sets. */
  readonly attribute: (resource: PrimitiveModel) => string;
  /** What it tells, to be said after the name of the resource. */
  readonly tells: (resource: PrimitiveModel) => string;
}

/** By the type of the agent, as its metadata documents it. */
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

/** The attributes that the agents of the configured resources set. */
export const attributesSet = (model: ClusterModel): ReadonlySet<string> =>
  new Set(
    configuredPrimitives(model).flatMap(({ primitive }) => setBy(primitive).map((each) => each.attribute(primitive))),
  );

/** What stands behind the value, or the lack of a value, that the node has; empty where no agent is known to set the attribute. */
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

/** The usual reasons for which an agent that measures does not run on a node. */
function whyAbsent(survey: Survey, resource: string, node: string): readonly Cause[] {
  const trouble = nodeTrouble(survey, node);
  if (trouble) return [trouble];
  const [member] = survey.members(resource).filter(({ nextNode }) => nextNode === null);
  const parts = member?.candidates.find((each) => each.node === node)?.contributions ?? [];
  if (!member) return [];
  if (parts.some(({ kind }) => kind === 'target-role')) return [stoppedOnPurpose(survey, resource)];
  return failuresBehind(survey, member, node);
}

/** That nobody sets the attribute: the resource that did so may have been removed. */
function unset(attribute: string): Cause {
  const types = Object.keys(MEASURES).filter((type) => DEFAULT_NAMES[type] === attribute);
  const such = types.length === 0 ? '' : `, as one of the agent ${types.join(' or ')} does`;
  return plainCause(`no resource of the configuration sets ${attribute}, and no node has it`, {
    remedy: remedy({ instructions: `add a resource that sets ${attribute}${such}, or take the constraint out` }),
  });
}

/** What agents call their attribute where nobody gives it a name. */
const DEFAULT_NAMES: Readonly<Record<string, string>> = { ping: 'pingd' };
