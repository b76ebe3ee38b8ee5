/** Finds the entries of a model or a plan that concern one resource, without reading the entries of all others. */

import { indexBy } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { ResourceAssignment, Schedule } from '../plan/schedule.ts';
import type { Node, Resource } from '../state/cluster.ts';
import { stripInstance } from '../state/names.ts';

/** Returns the entries of a primitive and of all its instances. The key is an ID without an instance number. */
export const entriesOf = indexBy(
  ({ resource }: { readonly resource: string | null }) => resource && stripInstance(resource),
);

/** Returns the assignments of a primitive or of all its instances. */
export const assignmentsOf = (plan: Schedule, primitive: string): readonly ResourceAssignment[] =>
  entriesOf(plan.assignment.resources, primitive);

/** Returns the entries that name exactly this primitive or instance. */
export const entriesNaming = indexBy(({ resource }: { readonly resource: string | null }) => resource);

/** Whether a list of the model, such as `suspected`, names the resource on the node. */
export const listsInstance = (list: ClusterModel['suspected'], { id, baseId }: Resource, { name }: Node): boolean =>
  list !== undefined && [id, baseId].some((each) => entriesNaming(list, each).some(({ node }) => node === name));
