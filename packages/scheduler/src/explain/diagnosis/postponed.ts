/** Explains the moves that the placement holds back: until their destination is ready, or for the sake of a higher priority. */

import { assertNever, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import { movesForRoom } from '../../plan/lookups.ts';
import type { PostponedMove } from '../../plan/schedule.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import type { PlanIndex } from './plan-index.ts';

/** Returns a cause for each postponed move that would give the top-level resource a new node. */
export const whyPostponed = ({ plan }: PlanIndex, top: string): readonly Cause[] =>
  plan.postponed.filter(({ affected }) => affected.includes(top)).map((move) => plainCause(waitWords(move)));

function waitWords({ resource, node: to, awaited: { event, node, ...awaited } }: PostponedMove): string {
  const id = stripInstance(awaited.resource ?? '');
  switch (event) {
    case 'probe':
      return t`the move of ${resource} to ${to} waits for the probe of ${id} on ${node}`;
    case 'start':
      return t`the move of ${resource} to ${to} waits for the start of ${id} on ${node}`;
    case 'promote':
      return t`the move of ${resource} to ${to} waits for the promotion of ${id} on ${node}`;
    case 'score':
      return t`the move of ${resource} to ${to} waits for the promotion score of ${id} on ${node}`;
    case 'write':
      return t`the move of ${resource} to ${to} waits for the end of an operation of ${id} on ${node} that has changed a score or an attribute`;
    case 'fence':
      return t`the move of ${resource} to ${to} waits for the fencing or unfencing of ${node}`;
    case 'blocked':
      return t`${resource} does not move to ${to}, because ${id} could not be started or promoted on ${node} now`;
    default:
      return assertNever(event, 'unhandled event');
  }
}

/** Explains that a resource of higher priority could make room for the top-level resource, with the command for that. */
export const whyNoRoom = ({ plan }: PlanIndex, top: string): readonly Cause[] =>
  movesForRoom(plan)
    .filter(({ beneficiary }) => beneficiary === top)
    .map(({ resource, node }) =>
      plainCause(t`${resource} could make room by moving to ${node}, but has a higher priority`, {
        remedy: remedy({ command: `move ${resource} ${node}`, assumption: `move ${resource} to ${node}` }),
      }),
    );
