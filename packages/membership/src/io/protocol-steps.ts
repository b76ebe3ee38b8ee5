/** Selects the inputs and deliveries that explain a membership change. Together with the traces, they are the protocol steps. */
import type { AbsentPeer } from '../contract.ts';
import type { NodeDelivery, NodeEffects, NodeEvent, SilenceDelivery } from '../core/node.ts';

/** A step of the link or ring protocol. It never contains a message payload. An idle ring has no steps. */
export type ProtocolStep =
  | NodeEffects['trace'][number]
  | SilenceDelivery
  | Extract<NodeEvent, { type: 'start' | 'give-up' | 'report-fenced' | 'leave-cluster' }>
  | { readonly type: 'quorum'; readonly quorate: boolean; readonly absent: readonly AbsentPeer[] };

export function stepOf(event: NodeEvent | NodeDelivery): ProtocolStep | null {
  switch (event.type) {
    case 'start':
    case 'give-up':
    case 'report-fenced':
    case 'leave-cluster':
    case 'silence':
      return event;
    case 'membership':
      return { type: 'quorum', quorate: event.view.quorum.quorate, absent: event.view.absent };
    default:
      return null;
  }
}
