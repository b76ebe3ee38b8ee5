/** Finds the entries of a model or a plan that concern one resource, without reading the entries of all others. */

import { indexBy } from '@nyx/foundation';
import { stripInstance } from '../model/names.ts';
import type { ResourceAssignment, Schedule } from './schedule.ts';

/** Returns the entries of a primitive and of all its instances. The key is an ID without an instance number. */
export const entriesOf = indexBy(
  ({ resource }: { readonly resource: string | null }) => resource && stripInstance(resource),
);

/** Returns the assignments of a primitive or of all its instances. */
export const assignmentsOf = (plan: Schedule, primitive: string): readonly ResourceAssignment[] =>
  entriesOf(plan.assignment.resources, primitive);

/** Returns the entries that name exactly this primitive or instance. */
export const entriesNaming = indexBy(({ resource }: { readonly resource: string | null }) => resource);
