/**
 * The state machine for this member's role: it joins, waits for other nodes, catches up, is online, and may be the DC.
 *
 * Only an online member gets operations, and only the DC plans.
 */
import { setup } from 'xstate';

export type LocalRoleEvent =
  /** This member must wait for other nodes. */
  | { readonly type: 'WAITING' }
  /** This node is the last survivor. It may continue from its disk unless its peer appears. */
  | { readonly type: 'LAST_SURVIVOR' }
  /** This member has the cluster state or is copying it, but is not online yet. */
  | { readonly type: 'BEHIND' }
  | { readonly type: 'REFUSED' }
  | { readonly type: 'CAUGHT_UP' }
  | { readonly type: 'BECAME_DC' }
  | { readonly type: 'REPLACED_AS_DC' };

export type LocalRoleState = 'joining' | 'lastSurvivor' | 'catchingUp' | 'member' | 'dc' | 'refused';

/** How long the last survivor of two nodes waits for its peer: several times as long as a ring needs to form. */
const PEER_WAIT_MS = 10_000;

export const localRoleMachine = setup({
  types: { events: {} as LocalRoleEvent },
  actions: {
    /** The wait for the peer is over. Requests that this node continues from its disk, if that is safe. */
    continueAlone: () => {},
  },
  delays: { peerWait: PEER_WAIT_MS },
}).createMachine({
  id: 'local-role',
  initial: 'joining',
  on: {
    WAITING: '.joining',
    LAST_SURVIVOR: '.lastSurvivor',
    BEHIND: '.catchingUp',
    REFUSED: '.refused',
  },
  states: {
    joining: {},
    lastSurvivor: { after: { peerWait: { target: 'lastSurvivor', reenter: true, actions: 'continueAlone' } } },
    refused: {},
    catchingUp: { on: { CAUGHT_UP: 'member' } },
    member: { on: { BECAME_DC: 'dc' } },
    dc: { on: { REPLACED_AS_DC: 'member' } },
  },
});
