/**
 * What this member may do, from its start on: it joins, waits for others, catches up, counts, and may be in charge.
 *
 * Only a member that counts is given anything to run, and only the one in charge, the DC, plans.
 */
import { setup } from 'xstate';

export type LifeEvent =
  /** Others must come first. */
  | { readonly type: 'WAITING' }
  /** It was the sole last one: it may go on from its disk unless its peer shows itself. */
  | { readonly type: 'SOLE_LAST' }
  /** It has, or takes over, the state of the cluster and does not count yet. */
  | { readonly type: 'BEHIND' }
  | { readonly type: 'REFUSED' }
  | { readonly type: 'CAUGHT_UP' }
  | { readonly type: 'CHARGED' }
  | { readonly type: 'RELIEVED' };

export type LifeState = 'joining' | 'soleLast' | 'catchingUp' | 'member' | 'inCharge' | 'refused';

/** How long the sole last of two nodes gives its peer to show itself: several times what a ring needs to form. */
const PEER_SHOWS_ITSELF_MS = 10_000;

export const lifeMachine = setup({
  types: { events: {} as LifeEvent },
  actions: {
    /** The peer has had its time: go on from the disk, if nothing else speaks against that. */
    tryAlone: () => {},
  },
  delays: { peerShowsItself: PEER_SHOWS_ITSELF_MS },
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
