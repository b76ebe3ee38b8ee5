/**
 * The state machine of one node, as every member sees it. Membership, fencing and access are parallel regions, because
 * members are also fenced and unfenced. `ARRIVED` begins a new incarnation, or resumes one whose manager or links were
 * down. Each event belongs to one region.
 */

import { createMachine } from 'xstate';
import { type AccessEvent, type AccessPhase, accessRegion } from './access-region.ts';
import { type FencingPhase, type FencingPhaseEvent, fencingRegion } from './fencing-region.ts';
import { type Harmless, transitionTable } from './machine.ts';

export const NODE_CONDITIONS = [
  'never-seen',
  'joining',
  'online',
  'leaving',
  'manager-gone',
  'pending',
  'lost',
  'fenced',
  'left',
] as const;
export type NodeCondition = (typeof NODE_CONDITIONS)[number];

export type ConditionEvent =
  // The node's manager is in the process group and does not have the current state.
  | 'ARRIVED'
  | 'CAUGHT_UP'
  | 'LEAVE_REQUESTED'
  // The ring's report about a node that is not in the process group.
  | 'MANAGER_EXITED'
  | 'NOT_SEEN_YET'
  | 'UNREACHABLE'
  | 'SHUT_DOWN'
  | 'REPORTED_FENCED'
  // The node has not caught up in time.
  | 'DEADLINE_MISSED'
  // A fence device or an operator has confirmed that the node can no longer use its resources.
  | 'FENCED'
  // All members have restarted, so the node may have been running since its record was written.
  | 'RECORD_OUTDATED';

const UNTIL_DEADLINE = { DEADLINE_MISSED: '#lost' } as const;

const HARMLESS_WHILE_INACTIVE = 'A node that is gone or was never seen starts nothing until it joins.';

const membershipRegion = {
  initial: 'never-seen',
  on: { ARRIVED: '#joining', FENCED: '#fenced' },
  meta: {
    MANAGER_EXITED: HARMLESS_WHILE_INACTIVE,
    NOT_SEEN_YET: HARMLESS_WHILE_INACTIVE,
    UNREACHABLE: HARMLESS_WHILE_INACTIVE,
    SHUT_DOWN: HARMLESS_WHILE_INACTIVE,
    REPORTED_FENCED: HARMLESS_WHILE_INACTIVE,
    RECORD_OUTDATED: 'The record does not say that the node has left or was fenced.',
  } satisfies Harmless<ConditionEvent>,
  states: {
    'never-seen': { id: 'never-seen', description: 'Has never been a member, so Nyx has started nothing there.' },
    active: {
      initial: 'joining',
      on: {
        MANAGER_EXITED: '#manager-gone',
        NOT_SEEN_YET: '#pending',
        UNREACHABLE: '#lost',
        SHUT_DOWN: '#left',
        REPORTED_FENCED: '#fenced',
      },
      states: {
        joining: {
          id: 'joining',
          description: 'A member that is copying the cluster state. Gets no operations yet.',
          on: { CAUGHT_UP: '#online', ...UNTIL_DEADLINE },
        },
        online: { id: 'online', description: 'A member that runs resources.', on: { LEAVE_REQUESTED: '#leaving' } },
        leaving: {
          id: 'leaving',
          description: 'Online, and shuts down once its resources have moved away.',
          meta: { LEAVE_REQUESTED: 'The request was repeated.' } satisfies Harmless<ConditionEvent>,
        },
        'manager-gone': {
          id: 'manager-gone',
          description: 'Its ring responds but its manager is down. Its resources keep running and are not taken over.',
          on: UNTIL_DEADLINE,
        },
        pending: {
          id: 'pending',
          description: 'Not seen since the members restarted. It may still be booting, so it is not fenced yet.',
          on: UNTIL_DEADLINE,
        },
        lost: {
          id: 'lost',
          description: 'May be running anything. Must be fenced before its resources are taken over.',
        },
      },
    },
    gone: {
      initial: 'fenced',
      on: { RECORD_OUTDATED: '#pending' },
      states: {
        fenced: { id: 'fenced', description: 'Its resources count as stopped.' },
        left: { id: 'left', description: 'Shut down gracefully. Only its unmanaged resources may still be running.' },
      },
    },
  },
} as const;

export const nodeMachine = createMachine({
  id: 'node',
  types: {} as { events: { type: ConditionEvent | FencingPhaseEvent | AccessEvent } },
  type: 'parallel',
  states: { membership: membershipRegion, fencing: fencingRegion, access: accessRegion },
});

/** Returns the condition after an event. An event without a transition leaves it unchanged. */
export const nextCondition = transitionTable<NodeCondition, ConditionEvent>(nodeMachine);
export const nextFencingPhase = transitionTable<FencingPhase, FencingPhaseEvent>(nodeMachine);
export const nextAccessPhase = transitionTable<AccessPhase, AccessEvent>(nodeMachine);

interface WithCondition {
  readonly condition: NodeCondition;
}
type MaybeNode = WithCondition | undefined;

/** Whether the node is a member that has caught up. It stays online while it is leaving. */
export const isOnline = (node: MaybeNode): boolean => node?.condition === 'online' || isLeaving(node);

export const isLeaving = (node: MaybeNode): boolean => node?.condition === 'leaving';

/** Whether the node's manager is in the process group. */
export const isMember = (node: MaybeNode): boolean => node?.condition === 'joining' || isOnline(node);

/** Whether the cluster is waiting for the node to catch up, and declares it lost after a deadline. */
export const hasDeadline = ({ condition }: WithCondition): boolean =>
  nodeMachine.getStateNodeById(condition).ownEvents.includes('DEADLINE_MISSED');
