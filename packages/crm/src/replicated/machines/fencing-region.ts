/** The region of the node machine that tracks the fencing operation against the node. */
import type { Harmless } from './machine.ts';

/** The phases in which the target still has to be fenced. */
export const PENDING_PHASES = ['delayed', 'running', 'retrying', 'no-device'] as const;
export const FENCING_PHASES = [...PENDING_PHASES, 'powered-off', 'powering-on', 'ended'] as const;
export type FencingPhase = (typeof FENCING_PHASES)[number];

export type FencingPhaseEvent =
  | `FENCING_${'WANTED' | 'CANCELED' | 'ENDED'}`
  | `ATTEMPT_${'STARTED' | 'REFUSED' | 'FAILED' | 'SUCCEEDED'}`
  | `POWER_ON_${'SCHEDULED' | 'REQUESTED' | 'STARTED' | 'ENDED'}`
  | 'NO_DEVICE';

const UNTIL_RESULT = { ATTEMPT_FAILED: '#retrying', ATTEMPT_SUCCEEDED: '#ended' } as const;

export const fencingRegion = {
  initial: 'ended',
  on: { FENCING_ENDED: '#ended' },
  states: {
    ended: {
      id: 'ended',
      description: 'No fencing is in progress. The record of the last operation is kept while an order is unsettled.',
      on: { FENCING_WANTED: '#delayed', POWER_ON_SCHEDULED: '#powered-off', POWER_ON_REQUESTED: '#powering-on' },
    },
    waiting: {
      initial: 'delayed',
      on: {
        ATTEMPT_STARTED: '#running',
        ATTEMPT_REFUSED: '#retrying',
        NO_DEVICE: '#no-device',
        FENCING_CANCELED: '#ended',
        // An attempt that was abandoned can still report its result.
        ...UNTIL_RESULT,
      },
      states: {
        delayed: { id: 'delayed', description: 'Fencing waits for the grace period, a turn or another operation.' },
        retrying: { id: 'retrying', description: 'The last attempt did not fence the node.' },
        'no-device': { id: 'no-device', description: 'No usable device can fence the node.' },
      },
    },
    running: {
      id: 'running',
      description: 'Another node runs the fence agent.',
      on: UNTIL_RESULT,
      meta: {
        FENCING_CANCELED: 'The agent may have sent its order, so only its result ends the attempt.',
      } satisfies Harmless<FencingPhaseEvent>,
    },
    'powered-off': {
      id: 'powered-off',
      description: 'Nyx has powered the host off, and powers it on again after the takeover.',
      on: { POWER_ON_STARTED: '#powering-on' },
    },
    'powering-on': {
      id: 'powering-on',
      description: 'The fence agent is powering the host on.',
      on: { POWER_ON_ENDED: '#ended' },
    },
  },
} as const;
