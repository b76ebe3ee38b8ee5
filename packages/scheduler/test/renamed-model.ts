/**
 * Renames the objects in a model by adding a fixed prefix. This preserves sort order, and removing the prefix from the
 * resulting plan restores the original names.
 */
import type {
  ClusterModel,
  Condition,
  ConstraintsModel,
  GroupModel,
  NodeModel,
  PrimitiveModel,
  ResourceModel,
  ResourceSet,
} from '../src/index.ts';

const MARK = 'zq.';
const marked = <Name extends string | undefined>(name: Name): Name =>
  (name === undefined ? undefined : MARK + name) as Name;

/** Serializes a value with the prefix removed. Digests are dropped because they are hashes that may depend on names. */
export const withoutMarks = (value: unknown): string =>
  JSON.stringify(value, (key, part) => (key === 'digests' ? undefined : part)).replaceAll(MARK, '');

/** Returns the model with every constraint, rule and resource set renamed. */
export function withOtherConstraintIds(model: ClusterModel): ClusterModel {
  const { locations, colocations, orders } = model.constraints;
  const sets = (all: readonly ResourceSet[]): readonly ResourceSet[] =>
    all.map((set) => ({ ...set, id: marked(set.id) }));
  const constraints: ConstraintsModel = {
    locations: locations.map((each) => ({
      ...each,
      id: marked(each.id),
      ...(each.rules ? { rules: each.rules.map((rule) => ({ ...rule, id: marked(rule.id) })) } : {}),
    })),
    colocations: colocations.map((each) => ({ ...each, id: marked(each.id) })),
    orders: orders.map((each) =>
      'sets' in each ? { ...each, id: marked(each.id), sets: sets(each.sets) } : { ...each, id: marked(each.id) },
    ),
  };
  return { ...model, constraints };
}

/** Returns the model with every resource and node renamed. */
export function withOtherNames(model: ClusterModel): ClusterModel {
  return {
    ...model,
    ...(model.dc === undefined ? {} : { dc: marked(model.dc) }),
    nodes: model.nodes.map(renamedNode),
    fenceDevices: model.fenceDevices.map((device) => ({
      ...device,
      ...(device.targets ? { targets: device.targets.map(marked) } : {}),
    })),
    resources: model.resources.map(renamedResource),
    constraints: renamedConstraints(model.constraints),
    history: model.history.map((entry) => ({
      ...entry,
      node: marked(entry.node),
      resource: marked(entry.resource),
      operations: entry.operations.map(({ migrateSource, migrateTarget, ...record }) => ({
        ...record,
        ...(migrateSource === undefined ? {} : { migrateSource: marked(migrateSource) }),
        ...(migrateTarget === undefined ? {} : { migrateTarget: marked(migrateTarget) }),
      })),
    })),
    failCounts: model.failCounts.map((count) => ({
      ...count,
      node: marked(count.node),
      resource: marked(count.resource),
    })),
    inFlight: model.inFlight.map(({ resource, ...action }) => ({
      ...action,
      node: marked(action.node),
      ...(resource === undefined ? {} : { resource: marked(resource) }),
    })),
  };
}

/** Renames the promotion score attributes, whose names contain the resource name. */
const renamedAttributes = (attributes: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(attributes).map(([name, value]) => [name.replace(/^master-/, `master-${MARK}`), value]),
  );

const renamedNode = (node: NodeModel): NodeModel => ({
  ...node,
  name: marked(node.name),
  attributes: renamedAttributes(node.attributes),
  transientAttributes: renamedAttributes(node.transientAttributes),
});

const renamedPrimitive = (primitive: PrimitiveModel): PrimitiveModel => ({
  ...primitive,
  id: marked(primitive.id),

  ...(primitive.conditionalParameters
    ? {
        conditionalParameters: primitive.conditionalParameters.map((block) => ({
          ...block,
          condition: renamedCondition(block.condition),
        })),
      }
    : {}),
});

const renamedGroup = (group: GroupModel): GroupModel => ({
  ...group,
  id: marked(group.id),

  members: group.members.map(renamedPrimitive),
});

function renamedResource(resource: ResourceModel): ResourceModel {
  switch (resource.kind) {
    case 'primitive':
      return renamedPrimitive(resource);
    case 'group':
      return renamedGroup(resource);
    case 'clone': {
      const { child } = resource;
      const renamed = child.kind === 'primitive' ? renamedPrimitive(child) : renamedGroup(child);
      return { ...resource, id: marked(resource.id), child: renamed };
    }
  }
}

function renamedCondition(condition: Condition): Condition {
  if (condition.kind === 'and' || condition.kind === 'or') {
    return { ...condition, parts: condition.parts.map(renamedCondition) };
  }
  const isName = condition.kind === 'attribute' && condition.attribute === '#uname' && condition.value !== undefined;
  return isName ? { ...condition, value: marked(condition.value) } : condition;
}

function renamedConstraints({ locations, colocations, orders }: ConstraintsModel): ConstraintsModel {
  const sets = (all: readonly ResourceSet[]): readonly ResourceSet[] =>
    all.map((set) => ({ ...set, resources: set.resources.map(marked) }));
  return {
    locations: locations.map(({ node, rules, ...each }) => ({
      ...each,
      resource: marked(each.resource),
      ...(node === undefined ? {} : { node: marked(node) }),
      ...(rules ? { rules: rules.map((rule) => ({ ...rule, condition: renamedCondition(rule.condition) })) } : {}),
    })),
    colocations: colocations.map((each) => ({
      ...each,
      dependent: marked(each.dependent),
      primary: marked(each.primary),
    })),
    orders: orders.map((each) =>
      'sets' in each
        ? { ...each, sets: sets(each.sets) }
        : { ...each, first: marked(each.first), then: marked(each.then) },
    ),
  };
}
