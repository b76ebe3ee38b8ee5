/**
 * The DC's planning state machine: idle, due for a plan, or waiting for its own dispatch to be delivered.
 *
 * The DC plans only after all its earlier decisions have been applied, so no plan uses a state that is about to change.
 * It does not wait for operations in flight.
 */
import { createMachine } from 'xstate';
import { type Harmless, transitionTable } from '../replicated/machines/machine.ts';

export type PlanningState = 'idle' | 'due' | 'inTransit';
export type PlanningEvent = 'CHANGED' | 'DISPATCHED' | 'DELIVERED' | 'NOTHING_READY' | 'EPOCH';

const transitionMachine = createMachine({
  id: 'transition',
  types: {} as { events: { type: PlanningEvent } },
  initial: 'idle',
  meta: {
    CHANGED: 'A plan is due already, or follows the delivery.',
    EPOCH: 'Nothing is due or in transit.',
  } satisfies Harmless<PlanningEvent>,
  states: {
    idle: { id: 'idle', on: { CHANGED: 'due' } },
    due: { id: 'due', on: { DISPATCHED: 'inTransit', NOTHING_READY: 'idle', EPOCH: 'idle' } },
    inTransit: {
      id: 'inTransit',
      on: { DELIVERED: 'due', EPOCH: 'idle' },
      meta: { DISPATCHED: 'The last of the deliveries ends the wait.' } satisfies Harmless<PlanningEvent>,
    },
  },
});

/** Returns the state after an event. An event without a transition leaves it unchanged. */
export const nextPlanningState = transitionTable<PlanningState, PlanningEvent>(transitionMachine);
