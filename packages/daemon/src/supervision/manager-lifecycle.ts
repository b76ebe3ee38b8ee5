/**
 * State machine that decides when the ring process restarts the manager. The caller starts and kills the process.
 *
 * The first restart is immediate, because the cluster cannot act without the manager. Repeated crashes back off
 * exponentially, so that a broken installation does not take CPU time from the ring. Restarts never stop, because the
 * ring is still useful and the fault may be temporary.
 *
 * A graceful shutdown needs a manager too: without one, the peers would fence this node. So each new manager is asked to
 * leave again, until one of them reports the result, too many have crashed, or one cannot be killed.
 */
import { assign, setup } from 'xstate';

interface LifecycleContext {
  /** Number of crashes since the manager last stayed up for {@link STABLE_AFTER_MS}. */
  readonly deaths: number;
  readonly restarts: number;
  readonly reason: string;
  readonly isLeaving: boolean;
}

export type LifecycleEvent =
  | { readonly type: 'spawned' }
  | { readonly type: 'exited'; readonly reason: string }
  | { readonly type: 'unresponsive' }
  | { readonly type: 'leave' }
  | { readonly type: 'stop' };

/** Uptime after which the manager counts as stable and the restart backoff is reset. */
export const STABLE_AFTER_MS = 30_000;
const REST_FIRST_MS = 250;
const REST_MAX_MS = 10_000;
/** After this many consecutive crashes, a graceful shutdown is given up. */
const LEAVE_DEATHS_MAX = 4;
/** How long a shutdown waits for a killed manager. On a hung disk it cannot exit, so no other manager can start. */
const KILL_LIMIT_MS = 30_000;

/** Returns the restart delay after this many consecutive crashes: 0, 250 ms, 500 ms, and so on up to 10 s. */
export const restartDelayMs = (deaths: number): number =>
  deaths <= 1 ? 0 : Math.min(REST_MAX_MS, REST_FIRST_MS * 2 ** (deaths - 2));

export const managerLifecycle = setup({
  types: { context: {} as LifecycleContext, events: {} as LifecycleEvent },
  delays: { rest: ({ context }) => restartDelayMs(context.deaths), stable: STABLE_AFTER_MS },
  guards: {
    isLeaving: ({ context }) => context.isLeaving,
    givesUpLeaving: ({ context }) => context.isLeaving && context.deaths >= LEAVE_DEATHS_MAX,
  },
  actions: {
    spawn: () => {},
    kill: () => {},
    requestLeave: () => {},
    reportEnd: () => {},
    noteLeave: assign({ isLeaving: true }),
    countDeath: assign({
      deaths: ({ context }) => context.deaths + 1,
      restarts: ({ context }) => context.restarts + 1,
      reason: ({ event }) => (event.type === 'exited' ? event.reason : ''),
    }),
    // A hung manager lives long enough to count as stable.
    forgetDeaths: assign({ deaths: ({ context }) => (context.isLeaving ? context.deaths : 0) }),
  },
}).createMachine({
  id: 'manager',
  context: { deaths: 0, restarts: 0, reason: '', isLeaving: false },
  initial: 'starting',
  on: { leave: { actions: 'noteLeave' } },
  states: {
    starting: {
      entry: 'spawn',
      on: {
        spawned: [{ guard: 'isLeaving', target: 'up', actions: 'requestLeave' }, { target: 'up' }],
        exited: { target: 'resting', actions: 'countDeath' },
        stop: 'stopping',
      },
    },
    up: {
      initial: 'young',
      states: {
        young: { after: { stable: { target: 'stable', actions: 'forgetDeaths' } } },
        stable: {},
        killed: { after: { [KILL_LIMIT_MS]: 'unkillable' } },
        unkillable: { always: { guard: 'isLeaving', target: '#manager.stopped' } },
      },
      on: {
        exited: { target: 'resting', actions: 'countDeath' },
        unresponsive: { target: '.killed', actions: 'kill' },
        leave: { actions: ['noteLeave', 'requestLeave'] },
        stop: 'stopping',
      },
    },
    resting: {
      always: { guard: 'givesUpLeaving', target: 'stopped' },
      after: { rest: 'starting' },
      on: { stop: 'stopped' },
    },
    stopping: {
      on: { exited: 'stopped', unresponsive: { actions: 'kill' } },
    },
    stopped: { type: 'final', entry: 'reportEnd' },
  },
});
