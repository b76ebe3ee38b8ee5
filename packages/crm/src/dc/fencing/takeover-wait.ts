/**
 * Gives a lost node its grace period in a cluster without fencing, where nothing else delays the takeover.
 *
 * The DC makes no plan meanwhile. The scheduler counts the node's resources as stopped, so even the stops and demotions
 * of its plan would disturb a service that is still running (decision 0111).
 */
import { suspicionTimeoutOf } from '@nyx/config';
import type { Effects } from '../../effects.ts';
import { isLeaving, isOnline } from '../../replicated/machines/node-machine.ts';
import type { ClusterState } from '../../replicated/state/cluster-state.ts';
import { type DelayView, fencingGracePeriodOf } from './delay.ts';

type WaitView = Pick<DelayView, 'state' | 'configuration' | 'nowMs' | 'silentMs'> & { readonly quorate: boolean };

const TIMER = 'controller/takeover-wait';
/** The period starts again when a node responds. This many periods end the wait for a node that never rejoins. */
const PERIODS_MAX = 4;
/** A partition without quorum needs the rest of the period to stop its resources before the majority starts them. */
const INQUORATE_SHARE = 0.5;

export class TakeoverWait {
  /** When each node was lost, on the local clock. A node that has missed a deadline has had a longer wait already. */
  #lostMs: ReadonlyMap<string, number> = new Map();

  follow({ nodes }: ClusterState, nowMs: number): void {
    const lost = nodes.filter(({ condition, hasMissedDeadline }) => condition === 'lost' && !hasMissedDeadline);
    this.#lostMs = new Map(lost.map(({ name }) => [name, this.#lostMs.get(name) ?? nowMs]));
  }

  /** Returns the lost nodes that may still return, each with the rest of its grace period in milliseconds. */
  remaining({ configuration, nowMs, silentMs, quorate }: WaitView): ReadonlyMap<string, number> {
    const remaining = new Map<string, number>();
    if (configuration.fencing.enabled) return remaining;
    const periodMs = fencingGracePeriodOf(configuration) * (quorate ? 1 : INQUORATE_SHARE);
    for (const [name, lostMs] of this.#lostMs) {
      const ageMs = nowMs - lostMs;
      // The ring's record of the last response can be missing, or from an earlier loss.
      const usedMs = Math.min(silentMs(name) || ageMs, ageMs + suspicionTimeoutOf(configuration.timing));
      const leftMs = Math.ceil(Math.min(periodMs - usedMs, PERIODS_MAX * periodMs - ageMs));
      if (leftMs > 0) remaining.set(name, leftMs);
    }
    return remaining;
  }

  /** Whether a due plan has to wait. Nodes that all shut down take nothing over, so they do not wait. */
  holdsPlan(view: WaitView, effects: Effects): boolean {
    const delayMs = Math.max(0, ...this.remaining(view).values());
    if (delayMs === 0 || view.state.nodes.filter(isOnline).every(isLeaving)) return false;
    effects.timers.push({ type: 'arm', id: TIMER, delayMs });
    return true;
  }

  /** Returns true if a plan has waited for this timer. */
  takeTimer(id: string): boolean {
    return id === TIMER;
  }
}
