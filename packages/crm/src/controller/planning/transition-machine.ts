/**
 * The DC's planning state machine: idle, due for a plan, or waiting for its own dispatch to be delivered.
 *
 * The DC plans only after all its earlier decisions have been applied, so no plan uses a state that is about to change.
 * It does not wait for operations in flight.
 */
import { setup } from 'xstate';

export type TransitionEvent =
  | { readonly type: 'CHANGED' }
  | { readonly type: 'DISPATCHED' }
  | { readonly type: 'DELIVERED' }
  | { readonly type: 'NOTHING_READY' }
  | { readonly type: 'EPOCH' };

export const transitionMachine = setup({
  types: { events: {} as TransitionEvent },
  actions: {
    /** Requests a call of `Controller.plan`. */
    plan: () => {},
  },
}).createMachine({
  id: 'transition',
  initial: 'idle',
  states: {
    idle: { on: { CHANGED: 'due' } },
    due: {
      entry: 'plan',
      on: { DISPATCHED: 'inTransit', NOTHING_READY: 'idle', EPOCH: 'idle' },
    },
    // Changes in the meantime are covered by the plan that follows the delivery.
    inTransit: { on: { DELIVERED: 'due', EPOCH: 'idle' } },
  },
});
