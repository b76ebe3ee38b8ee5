/**
 * Finds the resource agent that sets a node attribute, such as `ping` for `pingd`. If a rule bans a node because of
 * such an attribute, the real cause is that the agent is not running or that its check fails, not the rule.
 */
import { listed, t } from '@nyx/foundation';
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { PrimitiveModel } from '../../model/resource.ts';
import { configuredPrimitives } from '../../simulate/model-names.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import { failuresBehind } from './failures.ts';
import { nodeUnavailableCause } from './nodes.ts';
import type { PlanIndex } from './plan-index.ts';
import { stoppedOnPurpose } from './requests.ts';

interface Measure {
  /** Returns the name of the node attribute that the resource sets. */
  readonly attribute: (resource: PrimitiveModel) => string;
  /** Returns a sentence that says which resource sets the attribute and what its agent measures. */
  readonly description: (attribute: string, resource: PrimitiveModel) => string;
}

/** The node attributes that each agent type sets, according to the agent's metadata. */
const MEASURES: Readonly<Record<string, readonly Measure[]>> = {
  ping: [
    {
      attribute: ({ parameters }) => parameters.name ?? 'pingd',
      description: (attribute, { id, parameters }) =>
        t`${attribute} is set by ${id}, which counts the reachable ping targets (${parameters.host_list ?? 'host_list'}): check the network between them and the nodes`,
    },
  ],
  ethmonitor: [
    {
      attribute: ({ parameters }) => parameters.name ?? `ethmonitor-${parameters.interface}`,
      description: (attribute, { id, parameters }) =>
        t`${attribute} is set by ${id}, which monitors the network link of ${parameters.interface ?? t`an interface`}: check that link`,
    },
  ],
  pgsql: [
    {
      attribute: ({ id }) => `${id}-status`,
      description: (attribute, { id }) =>
        t`${attribute} is set by ${id}, which reports the PostgreSQL replication state`,
    },
    {
      attribute: ({ id }) => `${id}-data-status`,
      description: (attribute, { id }) =>
        t`${attribute} is set by ${id}, which reports whether the PostgreSQL data is up to date`,
    },
  ],
  SAPInstance: [
    {
      attribute: ({ parameters }) => `runs_ers_${parameters.InstanceName?.split('_')[0]}`,
      description: (attribute, { id }) =>
        t`${attribute} is set by ${id}, which reports where the SAP enqueue replication server runs`,
    },
  ],
  HealthCPU: [
    {
      attribute: () => '#health-cpu',
      description: (attribute, { id }) => t`${attribute} is set by ${id}, which monitors CPU idle time`,
    },
  ],
  HealthIOWait: [
    {
      attribute: () => '#health-iowait',
      description: (attribute, { id }) => t`${attribute} is set by ${id}, which monitors CPU I/O wait time`,
    },
  ],
  HealthSMART: [
    {
      attribute: () => '#health-smart',
      description: (attribute, { id }) => t`${attribute} is set by ${id}, which monitors the SMART status of the disks`,
    },
  ],
  attribute: [
    {
      attribute: ({ id, parameters }) => parameters.name ?? `opa-${id}`,
      description: (attribute, { id }) =>
        t`${attribute} is set by ${id}, which sets the attribute for as long as the resource runs`,
    },
  ],
};

const setBy = (primitive: PrimitiveModel): readonly Measure[] => MEASURES[primitive.agent.type] ?? [];

/** Returns the names of the node attributes that each primitive is known to set, by its ID. */
export const attributesSet = (model: ClusterModel): ReadonlyMap<string, readonly string[]> =>
  new Map(
    configuredPrimitives(model).map(({ primitive }) => [
      primitive.id,
      setBy(primitive).map((each) => each.attribute(primitive)),
    ]),
  );

/** Explains why a node attribute has its value, or is unset, on the node. Empty if there is nothing to add. */
export function attributeCauses(lookup: PlanIndex, attribute: string, node: string): readonly Cause[] {
  for (const { primitive } of configuredPrimitives(lookup.model)) {
    const measure = setBy(primitive).find((each) => each.attribute(primitive) === attribute);
    if (!measure) continue;
    const members = lookup.members(primitive.id);
    if (members.some(({ currentNodes }) => currentNodes.includes(node))) {
      return [plainCause(measure.description(attribute, primitive))];
    }
    return [
      {
        key: `${attribute} is set by ${primitive.id}, which is not running`,
        nodes: [node],
        say: (nodes) => t`${attribute} is set by ${primitive.id}, which is not running on ${listed(nodes)}`,
        remedy: remedy({ command: `why ${primitive.id} ${node}` }),
        behind: whyAbsent(lookup, primitive.id, node),
      },
    ];
  }
  const isSet = lookup.model.nodes.some(({ name }) => lookup.attribute(name, attribute) !== null);
  return isSet || attribute.startsWith('#') ? [] : [unset(attribute)];
}

/** Checks the common reasons why the resource that sets an attribute is not running on the node. */
function whyAbsent(lookup: PlanIndex, resource: string, node: string): readonly Cause[] {
  const unavailable = nodeUnavailableCause(lookup, node);
  if (unavailable) return [unavailable];
  const [member] = lookup.members(resource).filter(({ nextNode }) => nextNode === null);
  const bans = member?.candidates.find((each) => each.node === node)?.bans ?? [];
  if (!member) return [];
  if (bans.some(({ kind }) => kind === 'target-role')) return [stoppedOnPurpose(lookup, resource)];
  return failuresBehind(lookup, member, node);
}

/** Returns the cause "no resource sets this attribute", which is typical after the resource was removed. */
function unset(attribute: string): Cause {
  const type = Object.keys(MEASURES).find((each) => DEFAULT_NAMES[each] === attribute);
  return plainCause(t`no configured resource sets ${attribute}, and no node has that attribute`, {
    remedy: remedy({
      instructions:
        type === undefined
          ? t`add a resource that sets ${attribute}, or remove the constraint`
          : t`add a resource that sets ${attribute} (for example with the ${type} agent), or remove the constraint`,
    }),
  });
}

/** The attribute name that each agent uses by default. */
const DEFAULT_NAMES: Readonly<Record<string, string>> = { ping: 'pingd' };
