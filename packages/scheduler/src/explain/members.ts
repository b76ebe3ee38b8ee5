/** Maps a configured resource ID to its parents, and to the primitives and instances that represent it in a plan. */
import { indexBy } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { ResourceModel } from '../model/resource.ts';
import { partsOf, primitivesIn } from '../model/resource-tree.ts';
import { assignmentsOf, entriesNaming } from '../plan/lookups.ts';
import type { ResourceAssignment, Schedule } from '../plan/schedule.ts';

interface Lineages {
  readonly ofResources: ReadonlyMap<string, readonly ResourceModel[]>;
  /** Kept apart because a clone may have the same ID as its primitive. */
  readonly ofPrimitives: ReadonlyMap<string, readonly ResourceModel[]>;
}

/** Cached because the status explains every resource of the same model. */
const known = new WeakMap<ClusterModel['resources'], Lineages>();

function lineagesOf(resources: ClusterModel['resources']): Lineages {
  const ofResources = new Map<string, readonly ResourceModel[]>();
  const ofPrimitives = new Map<string, readonly ResourceModel[]>();
  const add = (resource: ResourceModel, around: readonly ResourceModel[]): void => {
    const lineage = [resource, ...around];
    for (const child of partsOf(resource)) add(child, lineage);
    ofResources.set(resource.id, lineage);
    if (resource.kind === 'primitive') ofPrimitives.set(resource.id, lineage);
  };
  for (const resource of resources) add(resource, []);
  return { ofResources, ofPrimitives };
}

/**
 * Returns the configured resource (for an instance, the cloned resource), followed by its parents from innermost to
 * outermost.
 */
export function lineageOf({ resources }: ClusterModel, resource: string): readonly ResourceModel[] {
  const lineages = known.get(resources) ?? lineagesOf(resources);
  known.set(resources, lineages);
  const base = stripInstance(resource);
  return (base === resource ? undefined : lineages.ofPrimitives.get(base)) ?? lineages.ofResources.get(base) ?? [];
}

const underTop = indexBy(({ top }: ResourceAssignment) => top);

/**
 * Returns the primitives and clone instances that make up a resource, in the order of the plan. An instance ID such as
 * `web:1` maps to just that instance.
 */
export function membersOf(model: ClusterModel, plan: Schedule, asked: string): readonly ResourceAssignment[] {
  const { resources } = plan.assignment;
  const lineage = stripInstance(asked) === asked ? lineageOf(model, asked) : [];
  const below = new Set<string>(
    lineage
      .slice(0, 1)
      .flatMap(primitivesIn)
      .map(({ id }) => id),
  );
  const tops = new Set([asked, ...entriesNaming(resources, asked).map(({ top }) => top)]);
  for (const id of below) for (const { top } of assignmentsOf(plan, id)) tops.add(top);
  return [...tops]
    .flatMap((top) => underTop(resources, top))
    .filter(({ resource, top }) => resource === asked || top === asked || below.has(stripInstance(resource)));
}
