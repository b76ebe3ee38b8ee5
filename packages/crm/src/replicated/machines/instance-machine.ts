/**
 * The state machine of one resource instance on one node. It records what the cluster can prove about the instance,
 * and is the basis of every safety check. The scheduler derives a more lenient view from the operation history, in
 * which failures can be ignored or expire.
 */
import { createMachine } from 'xstate';
import { type Harmless, transitionTable } from './machine.ts';

export const INSTANCE_STATES = [
  'unknown',
  'stopped',
  'started',
  'promoted',
  'failed',
  'receiving',
  'migrated',
  'starting',
  'stopping',
  'promoting',
  'demoting',
  'migrating',
  'fabricFenced',
] as const;
export type InstanceState = (typeof INSTANCE_STATES)[number];

export type InstanceEvent =
  // An operation that changes the instance begins. `START` includes `migrate_from`.
  | 'START'
  | 'STOP'
  | 'PROMOTE'
  | 'DEMOTE'
  | 'MIGRATE'
  // That operation ends.
  | 'SUCCEEDED'
  | 'FAILED'
  // A probe or a recurring monitor reports. Only a probe confirms a stop: when a monitor reports "not running", parts of
  // the resource may still be active.
  | 'FOUND_STOPPED'
  | 'FOUND_NOT_RUNNING'
  | 'FOUND_STARTED'
  | 'FOUND_PROMOTED'
  | 'FOUND_FAILED'
  // Another node begins a live migration to this node.
  | 'MIGRATION_SENT'
  // An operator or the DC wants a new probe.
  | 'REPROBE'
  // The instance may have been started, or its pending operation may have ended, without a result reaching this state.
  | 'RESULTS_MISSED'
  // The node's manager has caught up after an absence.
  | 'NODE_JOINED'
  | 'NODE_FENCED'
  | 'NODE_FABRIC_FENCED';

const busy = (description: string, success: InstanceState) => ({ description, on: { SUCCEEDED: `#${success}` } });

const HARMLESS_LATE_REPORT =
  'A monitor has reported just before the operation ended it. The result of the operation is newer.';

export const instanceMachine = createMachine({
  id: 'instance',
  types: {} as { events: { type: InstanceEvent } },
  initial: 'idle',
  on: { NODE_JOINED: '#unknown', NODE_FENCED: '#unknown', NODE_FABRIC_FENCED: '#fabricFenced' },
  states: {
    idle: {
      initial: 'unknown',
      on: {
        START: '#starting',
        STOP: '#stopping',
        PROMOTE: '#promoting',
        DEMOTE: '#demoting',
        MIGRATE: '#migrating',
        FOUND_STOPPED: '#stopped',
        FOUND_STARTED: '#started',
        FOUND_PROMOTED: '#promoted',
        FOUND_NOT_RUNNING: '#failed',
        FOUND_FAILED: '#failed',
        MIGRATION_SENT: '#receiving',
        REPROBE: '#unknown',
      },
      meta: {
        RESULTS_MISSED: 'The instance does not count as stopped, and is probed when its node rejoins.',
      } satisfies Harmless<InstanceEvent>,
      states: {
        unknown: {
          id: 'unknown',
          description:
            'Needs a probe. May be running if Nyx had started or found it there and has not fenced the node since.',
        },
        stopped: {
          id: 'stopped',
          description: 'Confirmed by a stop or a probe. On an online node, no other state lets the resource move away.',
          on: { FOUND_NOT_RUNNING: '#stopped', RESULTS_MISSED: '#unknown' },
        },
        started: { id: 'started', description: 'Running, and confirmed not to be promoted.' },
        promoted: { id: 'promoted', description: 'Running in the promoted role.' },
        failed: { id: 'failed', description: 'An operation failed. May be running or promoted until it is stopped.' },
        receiving: { id: 'receiving', description: 'The target of a live migration, before its migrate_from.' },
        migrated: { id: 'migrated', description: 'The source of a finished live migration, before its stop.' },
      },
    },
    busy: {
      initial: 'starting',
      on: { FAILED: '#failed', RESULTS_MISSED: '#unknown' },
      meta: {
        REPROBE: 'The result of the operation shows the state.',
        FOUND_STARTED: HARMLESS_LATE_REPORT,
        FOUND_PROMOTED: HARMLESS_LATE_REPORT,
        FOUND_NOT_RUNNING: HARMLESS_LATE_REPORT,
        FOUND_FAILED: HARMLESS_LATE_REPORT,
      } satisfies Harmless<InstanceEvent>,
      states: {
        starting: { id: 'starting', ...busy('A start or a migrate_from is in flight.', 'started') },
        stopping: { id: 'stopping', ...busy('A stop is in flight.', 'stopped') },
        promoting: { id: 'promoting', ...busy('A promotion is in flight.', 'promoted') },
        demoting: { id: 'demoting', ...busy('A demotion is in flight.', 'started') },
        migrating: { id: 'migrating', ...busy('A migrate_to is in flight.', 'migrated') },
      },
    },
    fabricFenced: {
      id: 'fabricFenced',
      description:
        'May be running, but its node has lost access to shared data, or has lost at the witness. Counts as stopped until the node rejoins.',
      meta: {
        REPROBE: 'The instance is probed when its node rejoins.',
        RESULTS_MISSED: 'No operation can have given the node its access back.',
      } satisfies Harmless<InstanceEvent>,
    },
  },
});

const BUSY_STATES: ReadonlySet<string> = new Set(Object.keys(instanceMachine.states.busy?.states ?? {}));

/** Whether an operation that changes the instance is in flight in this state. */
export const isBusy = (state: InstanceState): boolean => BUSY_STATES.has(state);

/** Returns the state after an event. An event without a transition leaves it unchanged. */
export const nextState = transitionTable<InstanceState, InstanceEvent>(instanceMachine);
