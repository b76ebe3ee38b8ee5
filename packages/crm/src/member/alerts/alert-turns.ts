/**
 * Decides which pending alerts this member sends (decision 0106).
 *
 * The first sender begins at once. Each other member joins it when an alert has stayed pending for one more turn, by that
 * member's own clock. So no member has to notice or report that it cannot deliver.
 */

import type { Effects } from '../../effects.ts';
import { isOnline } from '../../replicated/machines/node-machine.ts';
import type { ClusterState, NodeRecord } from '../../replicated/state/cluster-state.ts';
import { ALERT_TURN_MS, type PendingAlert } from '../../replicated/state/incidents.ts';

const TIMER = 'alerts/turn/';

interface Turn {
  /** This member sends the recipient's alerts up to this event. */
  upToSeq: number;
  /** The oldest and the newest of the other alerts. The timer runs for the oldest. */
  awaited: { readonly firstSeq: number; readonly lastSeq: number } | null;
}

export class AlertTurns {
  /** By recipient. */
  #turns = new Map<string, Turn>();
  /** The member that sends first in place of a DC without a network. */
  #substitute: string | null = null;

  /**
   * Returns how many members have their turn before this one. The DC is first, unless its network has failed. A substitute
   * stays first until no alert is pending, because a delivery may be under way.
   */
  rank({ nodes, dc }: ClusterState, pending: readonly PendingAlert[], self: string, isDc: boolean): number {
    if (pending.length === 0) {
      this.#substitute = null;
      return 0;
    }
    const penalty = ({ name, networkFailure }: NodeRecord): number =>
      (networkFailure ? 3 : 0) + (name === this.#substitute ? 0 : name === dc ? 1 : 2);
    const senders = nodes.filter(isOnline).sort((one, other) => penalty(one) - penalty(other));
    const first = senders[0]?.name ?? null;
    this.#substitute = first === dc ? null : first;
    const rank = senders.findIndex(({ name }) => name === self);
    if (rank >= 0) return rank;
    return isDc ? 0 : senders.length + 1;
  }

  /** Returns true if a turn of this member has come. */
  takeTimer(id: string): boolean {
    const turn = id.startsWith(TIMER) ? this.#turns.get(id.slice(TIMER.length)) : undefined;
    if (turn?.awaited) turn.upToSeq = turn.awaited.lastSeq;
    return turn !== undefined;
  }

  /** Returns the alerts that this member must send now. */
  ownAlerts(pending: readonly PendingAlert[], rank: number, effects: Effects): readonly PendingAlert[] {
    const before = this.#turns;
    this.#turns = new Map();
    if (rank === 0) return pending;
    return [...Map.groupBy(pending, ({ alert }) => alert)].flatMap(([recipient, alerts]) => {
      const { upToSeq = 0, awaited = null } = before.get(recipient) ?? {};
      const others = alerts.flatMap(({ seq }) => (seq > upToSeq ? seq : []));
      const [firstSeq] = others;
      if (firstSeq !== undefined && firstSeq !== awaited?.firstSeq)
        effects.timers.push({ type: 'arm', id: TIMER + recipient, delayMs: rank * ALERT_TURN_MS });
      this.#turns.set(recipient, {
        upToSeq,
        awaited: firstSeq === undefined ? null : { firstSeq, lastSeq: Math.max(...others) },
      });
      return alerts.filter(({ seq }) => seq <= upToSeq);
    });
  }
}
