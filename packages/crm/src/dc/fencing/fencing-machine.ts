/**
 * The DC's state machine for fencing one node. It lives as long as the manager, and its context is all that the DC
 * remembers about that node's fencing.
 *
 * The machine follows the replicated record (`state/fencing-operation.ts`): each change of the record is an `OBSERVED`
 * event, which selects the state. So a new DC resumes an operation in the same way as the previous DC ran it. The
 * machine adds the timing. When a step is due, it makes a request, and `fencing-reconciler.ts` sends the message.
 */
import { assign, setup } from 'xstate';
import type { FencingPhase } from '../../replicated/machines/fencing-region.ts';
import type { Harmless } from '../../replicated/machines/machine.ts';
import type { Turns } from './turns.ts';

/** When the attempts of one operation may begin. Times are on this node's monotonic clock. */
export interface FencingTiming {
  /** Identifies the operation and the facts that the timing was computed from. */
  readonly basis: string;
  readonly sinceMs: number;
  readonly notBeforeMs: number;
  /** This node's turns, or `null` if there is no fence race. */
  readonly turns: Turns | null;
  /** Whether the turns are those of a node that is giving up its services. */
  readonly hasYielded: boolean;
  /** How many times the delay has restarted because the target responded. */
  readonly delayRestarts: number;
}

export interface FencingContext {
  /** Identifies the last observed version of the record. */
  readonly observed: string | null;
  readonly timing: FencingTiming | null;
  /** When the next attempt is due. */
  readonly dueMs: number;
  /** The duration of the current wait. */
  readonly waitMs: number;
  readonly hasFailed: boolean;
  /** True from a change of the record or its target until the next plan, which may cancel the operation. */
  readonly awaitsPlan: boolean;
  /** The unsettled order that is being timed, and how long it can take effect. */
  readonly order: { readonly revision: number; readonly settlesInMs: number } | null;
  /** The target's latest restart announcement. Every member records it, because any member can become the DC. */
  readonly restart: { readonly incarnation: number | null; readonly untilMs: number } | null;
}

type Wait = Pick<FencingContext, 'dueMs' | 'waitMs'>;

export type FencingEvent =
  /** The record or its target has changed. `phase` is `null` if there is no record. */
  | ({ readonly type: 'OBSERVED'; readonly phase: FencingPhase | null } & Wait &
      Pick<FencingContext, 'observed' | 'timing' | 'hasFailed' | 'awaitsPlan'>)
  | { readonly type: 'ORDER_OBSERVED'; readonly order: FencingContext['order'] }
  /** The membership has changed. Messages in transit may be void, and another node may be the DC. */
  | { readonly type: 'EPOCH' }
  | { readonly type: 'RESTART_ANNOUNCED'; readonly restart: FencingContext['restart'] }
  /** A message was sent that will change the record. */
  | { readonly type: 'SENT' }
  /** The lost target has responded to a heartbeat, so the delay restarts. */
  | ({ readonly type: 'HEARD'; readonly timing: FencingTiming } & Wait)
  | { readonly type: 'POWER_KNOWN' }
  /** A new plan still needs the operation. */
  | { readonly type: 'PLANNED'; readonly isPowerOnDue: boolean }
  // The reasons why a due attempt does not begin.
  | { readonly type: 'QUERY_PENDING'; readonly waitMs: number }
  | ({ readonly type: 'TURN_MISSED' } & Wait)
  | { readonly type: 'QUEUED' };

const BACK_OFF_FIRST_MS = 500;
const BACK_OFF_MAX_MS = 30_000;
/** How long to wait before looking for a device again. */
const NO_DEVICE_RETRY_MS = 5_000;
/** The pause between power status queries during the first delay, and after an attempt has failed. */
export const QUERY_PAUSE_MS = { first: 500, afterFailure: 2000 } as const;
/** A host is powered on again after this time even if the takeover has not finished. */
const TAKEOVER_MAX_MS = 120_000;

/** How long to wait after `attempt` attempts have failed: twice as long each time, within bounds. */
export const backOffMs = (attempt: number): number =>
  Math.min(BACK_OFF_MAX_MS, BACK_OFF_FIRST_MS * 2 ** Math.max(0, Math.min(attempt, 16) - 1));

const EMPTY_CONTEXT = {
  observed: null,
  timing: null,
  dueMs: 0,
  waitMs: 0,
  hasFailed: false,
  awaitsPlan: false,
  order: null,
} as const;

const STATE_OF_PHASE = {
  delayed: 'delayed',
  retrying: 'delayed',
  running: 'agentRunning',
  'no-device': 'withoutDevice',
  'powered-off': 'awaitingTakeover',
  'powering-on': 'agentRunning',
  ended: 'idle',
} as const satisfies Record<FencingPhase, string>;

const machineSetup = setup({
  types: { context: {} as FencingContext, events: {} as FencingEvent },
  actions: {
    // Requests to `fencing-reconciler.ts`.
    attempt: () => {},
    queryPower: () => {},
    powerOn: () => {},
    settle: () => {},
    /** Copies the event's data to the context. */
    remember: assign(({ event }) => {
      const { type: _type, phase: _phase, ...data } = event as FencingEvent & { readonly phase?: unknown };
      return data as Partial<FencingContext>;
    }),
    forget: assign(EMPTY_CONTEXT),
    notePlan: assign({ awaitsPlan: false }),
  },
  guards: {
    leadsTo: ({ event }, state: string) =>
      event.type === 'OBSERVED' && STATE_OF_PHASE[event.phase ?? 'ended'] === state,
    isDue: ({ context }) => context.waitMs <= 0,
    isPowerOnDue: ({ event }) => event.type === 'PLANNED' && event.isPowerOnDue,
    hasOrder: ({ event }) => event.type === 'ORDER_OBSERVED' && event.order !== null,
  },
  delays: {
    wait: ({ context }) => context.waitMs,
    queryPause: ({ context }) => (context.hasFailed ? QUERY_PAUSE_MS.afterFailure : QUERY_PAUSE_MS.first),
    settling: ({ context }) => context.order?.settlesInMs ?? 0,
    noDevice: NO_DEVICE_RETRY_MS,
    takeover: TAKEOVER_MAX_MS,
  },
});

export const fencingMachine = machineSetup.createMachine({
  id: 'fencing',
  context: { ...EMPTY_CONTEXT, restart: null },
  type: 'parallel',
  on: { RESTART_ANNOUNCED: { actions: 'remember' } },
  states: {
    operation: {
      initial: 'idle',
      on: {
        OBSERVED: [...new Set(Object.values(STATE_OF_PHASE))].map((state) => ({
          guard: { type: 'leadsTo', params: state } as const,
          target: `.${state}`,
          actions: 'remember' as const,
        })),
        EPOCH: { target: '.idle', actions: 'forget' },
        SENT: '.awaitingDelivery',
        PLANNED: { actions: 'notePlan' },
      },
      meta: {
        POWER_KNOWN: 'No wait depends on the reply. The reconciler has already acted on an "off".',
      } satisfies Harmless<FencingEvent['type']>,
      states: {
        idle: { description: 'The target has no fencing operation.' },
        awaitingDelivery: {
          description: 'The DC has sent a step and waits for its delivery.',
          meta: { HEARD: 'The node that runs the agent cancels an attempt if the target responds.' } satisfies Harmless<
            FencingEvent['type']
          >,
        },
        delayed: {
          description: "Waits for the grace period, this node's turn or the backoff, and queries the power status.",
          always: { guard: 'isDue', target: 'due' },
          after: { wait: 'due' },
          on: { HEARD: { target: 'delayed', reenter: true, actions: 'remember' } },
          initial: 'querying',
          states: {
            querying: { entry: 'queryPower', on: { POWER_KNOWN: 'pausing' } },
            pausing: { after: { queryPause: 'querying' } },
          },
        },
        due: {
          description: 'The DC checks whether an attempt can begin now.',
          entry: 'attempt',
          on: {
            QUERY_PENDING: { target: 'awaitingQuery', actions: 'remember' },
            TURN_MISSED: { target: 'delayed', actions: 'remember' },
            QUEUED: 'queued',
          },
        },
        awaitingQuery: {
          description: 'An attempt is due, but a power status query has not finished.',
          after: { wait: 'due' },
          on: { POWER_KNOWN: 'due', HEARD: { target: 'delayed', actions: 'remember' } },
        },
        queued: {
          description: 'Waits for a plan, or until another operation has ended and its order is settled.',
          on: { PLANNED: { target: 'due', actions: 'notePlan' }, HEARD: { target: 'delayed', actions: 'remember' } },
        },
        agentRunning: {
          description: 'A fence agent is running. Its result changes the record.',
          on: { HEARD: { actions: 'remember' } },
        },
        withoutDevice: {
          description: 'No usable device can fence the target.',
          after: { noDevice: 'due' },
          meta: { HEARD: 'No attempt is due that the response could delay.' } satisfies Harmless<FencingEvent['type']>,
        },
        awaitingTakeover: {
          description: 'Nyx has powered the target off, and powers it on after the takeover.',
          after: { takeover: 'powerOnDue' },
          on: { PLANNED: { guard: 'isPowerOnDue', target: 'powerOnDue' } },
        },
        powerOnDue: { description: 'The DC orders the target to be powered on.', entry: 'powerOn' },
      },
    },
    order: {
      initial: 'settled',
      on: {
        ORDER_OBSERVED: [
          { guard: 'hasOrder', target: '.outcomeUnknown', actions: 'remember' },
          { target: '.settled', actions: 'remember' },
        ],
        EPOCH: '.settled',
      },
      states: {
        settled: {},
        outcomeUnknown: {
          description: 'An order may have reached the device and can still switch the power.',
          after: { settling: { target: 'settled', actions: 'settle' } },
        },
      },
    },
  },
});
