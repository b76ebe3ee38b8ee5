/**
 * Derives the configuration that the cluster acts on: the committed one, with the former definitions that a removal
 * still needs. A retired resource is an ordinary resource there, with `target-role: Stopped`.
 */

import {
  type ClusterConfiguration,
  type ConstraintConfiguration,
  type OrderedStage,
  type PlacedPrimitive,
  type PrimitiveConfiguration,
  placedPrimitive,
  placedPrimitives,
  stoppingBefore,
  type WrittenMeta,
} from '@nyx/config';
import type { ClusterState } from '../state/cluster-state.ts';

type Resource = ClusterConfiguration['resources'][number];

/** Returns the name of a top-level resource, and those of its members. */
export function namesIn(resource: Resource): readonly string[] {
  const content = resource.kind === 'clone' ? resource.copied : resource;
  return [resource.id, ...(content.kind === 'group' ? content.members.map(({ id }) => id) : [])];
}

export function namesConstrainedBy(constraint: ConstraintConfiguration): readonly string[] {
  if (constraint.kind === 'colocation') return [constraint.dependent, constraint.primary];
  if (constraint.kind !== 'order') return [constraint.resource];
  return constraint.stages.flatMap(({ steps }) => steps.map(({ resource }) => resource));
}

/** `read` parses a document of the state. Without a removal, the result is that of the committed document. */
export function effectiveConfiguration(
  { committed: { document }, removal }: ClusterState,
  read: (document: string) => ClusterConfiguration,
): ClusterConfiguration {
  const committed = read(document);
  if (removal === null) return committed;
  const [retired, deferred] = [new Set(removal.retired), new Set(removal.deferred)];
  const parts = removal.parts.map((part) => ({ ...part, former: read(part.document), held: new Set(part.held) }));
  const sections = [
    sectionOf(committed, (id) => !deferred.has(id)),
    ...parts.map(({ former, held }) =>
      whileHeld(
        sectionOf(former, (id) => held.has(id)),
        committed,
        retired,
      ),
    ),
  ];
  // The position of a resource breaks ties in placement, so a held one keeps it.
  const positions = new Map(
    [committed, ...parts.map(({ former }) => former)].flatMap(({ resources }) =>
      resources.map(({ id }, index) => [id, index] as const),
    ),
  );
  const resources = [
    ...sections.flatMap((section) => section.resources),
    ...parts.flatMap(({ former, detached }) => detached.flatMap((id) => placedPrimitive(former, id) ?? []).map(alone)),
  ].sort((left, right) => (positions.get(left.id) ?? positions.size) - (positions.get(right.id) ?? positions.size));
  const constraints = [
    ...sections.flatMap((section) => section.constraints),
    ...parts.flatMap(({ former, detached }) => stopOrders(former, new Set(detached), { ...committed, resources })),
  ];
  return { ...committed, resources, constraints, clients: sections.flatMap(({ clients }) => clients) };
}

type Section = Pick<ClusterConfiguration, 'resources' | 'constraints' | 'clients'>;

/** Returns the selected top-level resources, with the constraints among them. */
function sectionOf(whole: Section, isSelected: (id: string) => boolean): Section {
  const resources = whole.resources.filter(({ id }) => isSelected(id));
  const names = new Set(resources.flatMap(namesIn));
  return {
    resources,
    constraints: whole.constraints.filter((each) => namesConstrainedBy(each).every((name) => names.has(name))),
    clients: whole.clients.filter(({ service }) => names.has(service)),
  };
}

const stopped = (meta: WrittenMeta): WrittenMeta => ({ ...meta, targetRole: 'Stopped' });

/**
 * Stops the retired primitives of a section. The others get their committed meta options, operations and
 * locations, because the operator may need those to let the stops proceed.
 */
function whileHeld(held: Section, committed: ClusterConfiguration, retired: ReadonlySet<string>): Section {
  const current = new Map<string, Resource>(committed.resources.map((resource) => [resource.id, resource]));
  const kept = new Set<string>();
  const primitiveNow = (primitive: PrimitiveConfiguration): PrimitiveConfiguration => {
    const next = placedPrimitive(committed, primitive.id)?.primitive;
    if (!next || retired.has(primitive.id)) return { ...primitive, meta: stopped(primitive.meta) };
    kept.add(primitive.id);
    return { ...primitive, meta: next.meta, operations: next.operations };
  };
  const contentNow = (content: Exclude<Resource, { kind: 'clone' }>) =>
    content.kind === 'group' ? { ...content, members: content.members.map(primitiveNow) } : primitiveNow(content);
  const resources = held.resources.map((resource): Resource => {
    const now = resource.kind === 'clone' ? { ...resource, copied: contentNow(resource.copied) } : contentNow(resource);
    if (!namesIn(resource).some((name) => kept.has(name))) return { ...now, meta: stopped(now.meta) };
    const next = current.get(resource.id);
    if (next) kept.add(resource.id);
    return { ...now, meta: (next ?? now).meta };
  });
  const isCurrent = (each: ConstraintConfiguration): boolean => each.kind === 'location' && kept.has(each.resource);
  // The number of a former constraint may now belong to another one.
  const former = held.constraints.flatMap((each) => (isCurrent(each) ? [] : { ...each, id: `${each.id} (former)` }));
  return { ...held, resources, constraints: [...former, ...committed.constraints.filter(isCurrent)] };
}

/** Takes a retired primitive out of its group, whose other members no longer wait for it. */
function alone({ primitive, clone }: PlacedPrimitive): Resource {
  const copied = { ...primitive, meta: stopped(primitive.meta) };
  return clone ? { ...clone, id: primitive.id, copied, meta: stopped(clone.meta) } : copied;
}

/** Keeps the former stop order of detached primitives, without requiring them for any start. */
function stopOrders(
  former: ClusterConfiguration,
  detached: ReadonlySet<string>,
  effective: ClusterConfiguration,
): readonly ConstraintConfiguration[] {
  if (detached.size === 0) return [];
  const stage = (action: 'start' | 'promote', { primitive, clone }: PlacedPrimitive): OrderedStage => ({
    steps: [{ action, resource: clone?.id ?? primitive.id }],
    isOneEnough: false,
  });
  return placedPrimitives(effective).flatMap((first) =>
    stoppingBefore(former)(first.primitive.id).flatMap((dependent) => {
      const then = placedPrimitive(effective, dependent);
      // An order cannot name a member of a cloned group, and one for the whole group could form a cycle.
      const isOptional = detached.has(first.primitive.id) && !(then?.clone && then.group);
      if (!then || !(detached.has(dependent) || isOptional)) return [];
      return (first.clone?.promotion ? (['start', 'promote'] as const) : (['start'] as const)).map(
        (action): ConstraintConfiguration => ({
          kind: 'order',
          id: `former-order-of-${dependent}`,
          stages: [stage(action, first), stage('start', then)],
          strictness: detached.has(dependent) ? 'mandatory' : 'optional',
          symmetrical: true,
        }),
      );
    }),
  );
}
