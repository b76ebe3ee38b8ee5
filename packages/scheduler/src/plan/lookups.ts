/** Finds the entries of a model or a plan that concern one resource, without reading the entries of all others. */

import { indexBy, memoized } from '@nyx/foundation';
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

/** A move that Nyx does not make by itself, because `beneficiary` has a lower priority than `resource`. Both are top-level resources. */
export interface MoveForRoom {
  readonly resource: string;
  readonly node: string;
  readonly beneficiary: string;
}

/** Returns the moves of that kind which `nyxctl move` can make. It cannot move an instance of a clone. */
export const movesForRoom = memoized(({ assignment }: Schedule): readonly MoveForRoom[] =>
  assignment.resources.flatMap(({ resource, top, candidates, promotion }) =>
    (promotion ? [promotion] : stripInstance(resource) === resource ? candidates : []).flatMap(({ node, lostBy }) =>
      lostBy?.criterion === 'priority' ? { resource: top, node, beneficiary: lostBy.resource } : [],
    ),
  ),
);
