/**
 * Defines a fact: a part of the cluster model, such as a constraint or a failure, that can be removed to see whether
 * the plan changes.
 */
import type { ClusterModel } from '../../model/cluster-model.ts';
import type { CloneModel, ResourceModel } from '../../model/resource.ts';

/** The kinds of input facts that can explain a scheduling decision, most useful first: events come before settings. */
export const FACT_KINDS = [
  'failure',
  'presence',
  'standby',
  'maintenance',
  'leaving',
  'fence-request',
  'quorum',
  'ticket',
  'in-flight',
  'location',
  'colocation',
  'order',
  'ticket-constraint',
  'meta',
  'default',
  'attribute',
  'utilization',
  'operation-setting',
  'parameters',
  'fencing-level',
  'option',
  'no-fence-device',
  'promoted',
  'active',
  'shape',
  'unknown-state',
] as const;
export type FactKind = (typeof FACT_KINDS)[number];

export interface Fact {
  /** The fact's ID. It is unique within a cluster model, and equal models give the same IDs. */
  readonly id: string;
  readonly kind: FactKind;
  /** The fact as a clause that uses the configured names, such as `nyx-primary is in standby`. */
  readonly sentence: string;
  /** The configured IDs of the resources that the fact concerns. */
  readonly resources: readonly string[];
  /** The nodes that the fact concerns. */
  readonly nodes: readonly string[];
  /** Returns the model with only this fact removed. */
  readonly without: (model: ClusterModel) => ClusterModel;
}

/**
 * Returns the model with the facts removed in the given order. Pass them in the order in which `factsOf` lists them.
 */
export const withoutFacts = (model: ClusterModel, facts: Iterable<Fact>): ClusterModel => {
  let changed = model;
  for (const fact of facts) changed = fact.without(changed);
  return changed;
};

/** Returns the resource and all its configured descendants. */
export function configuredTree(resource: ResourceModel): readonly ResourceModel[] {
  switch (resource.kind) {
    case 'primitive':
      return [resource];
    case 'group':
      return [resource, ...resource.members];
    case 'clone':
      return [resource, ...configuredTree(resource.child)];
    default:
      return [resource, ...(resource.primitive ? [resource.primitive] : [])];
  }
}

type Change = <Kind extends ResourceModel>(resource: Kind) => Kind;

/** Returns the model with `change` applied to the resource with the given ID, at any nesting depth. */
export function changeResource(model: ClusterModel, id: string, change: Change): ClusterModel {
  return { ...model, resources: model.resources.map((resource) => changeWithin(resource, id, change)) };
}

function changeWithin(resource: ResourceModel, id: string, change: Change): ResourceModel {
  const own = resource.id === id ? change(resource) : resource;
  switch (own.kind) {
    case 'primitive':
      return own;
    case 'group':
      return { ...own, members: own.members.map((member) => (member.id === id ? change(member) : member)) };
    case 'clone':
      return { ...own, child: changeWithin(own.child, id, change) as CloneModel['child'] };
    default:
      return own.primitive?.id === id ? { ...own, primitive: change(own.primitive) } : own;
  }
}

/** Returns a copy of the record without the given key. */
export function withoutKey<Value>(
  record: Readonly<Record<string, Value>>,
  name: string,
): Readonly<Record<string, Value>> {
  return Object.fromEntries(Object.entries(record).filter(([key]) => key !== name));
}
