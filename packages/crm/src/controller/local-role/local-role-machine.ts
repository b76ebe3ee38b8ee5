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
  | { readonly type: 'SOLE_LAST' }
  /** This member has the cluster state or is copying it, but is not online yet. */
  | { readonly type: 'BEHIND' }
  | { readonly type: 'REFUSED' }
  | { readonly type: 'CAUGHT_UP' }
  | { readonly type: 'CHARGED' }
  | { readonly type: 'RELIEVED' };

export type LocalRoleState = 'joining' | 'soleLast' | 'catchingUp' | 'member' | 'inCharge' | 'refused';

/** How long the last survivor of two nodes waits for its peer: several times as long as a ring needs to form. */
const PEER_WAIT_MS = 10_000;

export const localRoleMachine = setup({
  types: { events: {} as LocalRoleEvent },
  actions: {
    /** The wait for the peer is over. Requests that this node continues from its disk, if that is safe. */
    tryAlone: () => {},
  },
  delays: { peerShowsItself: PEER_WAIT_MS },
}).createMachine({
  id: 'life',
  initial: 'joining',
  on: {
    WAITING: '.joining',
    SOLE_LAST: '.soleLast',
    BEHIND: '.catchingUp',
    REFUSED: '.refused',
  },
  states: {
    joining: {},
    soleLast: { after: { peerShowsItself: { target: 'soleLast', reenter: true, actions: 'tryAlone' } } },
    refused: {},
    catchingUp: { on: { CAUGHT_UP: 'member' } },
    member: { on: { CHARGED: 'inCharge' } },
    inCharge: { on: { RELIEVED: 'member' } },
  },
});
