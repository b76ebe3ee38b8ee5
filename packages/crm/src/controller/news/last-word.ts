/**
 * When the last member may leave: once people have been told that the services are down, because nobody can tell them afterwards. A receiver
 * that does not answer holds a shutdown up for seconds only.
 */
import type { ClusterModel } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { type ClusterState, counts, isLeaving } from '../state/cluster-state.ts';
import { type ServiceView, seeServices } from './services.ts';

export const LAST_WORD_TIMER = 'news/last-word';
const HELD_MAX_MS = 10_000;
/** By then the disk knows what was delivered, so the next start does not say it again. */
const WRITTEN_MS = 1000;
const LOOK_EVERY_MS = 200;

export const isEverybodyLeaving = ({ nodes }: ClusterState): boolean => nodes.filter(counts).every(isLeaving);

export class LastWord {
  /** Since when the leave is held, and when something was last seen to be owed. */
  #held: { readonly sinceMs: number; owedMs: number } | null = null;

  /** Whether the DC, which has stopped everything, stays for now. A timer then brings the next look. */
  holdsLeave(view: ServiceView & { readonly nowMs: number }, model: ClusterModel, effects: Effects): boolean {
    const { state, configuration, nowMs } = view;
    if (configuration.alerts.length === 0 || !isEverybodyLeaving(state)) return false;
    const isUntold = [...seeServices(view, model)].some(
      ([id, sight]) =>
        sight.is === 'away' &&
        !sight.isUncertain &&
        !state.troubles.some(({ subject, isTold }) => subject === id && isTold),
    );
    this.#held ??= { sinceMs: nowMs, owedMs: nowMs };
    if (isUntold || state.owedAlerts.length > 0) this.#held.owedMs = nowMs;
    if (nowMs >= Math.min(this.#held.sinceMs + HELD_MAX_MS, this.#held.owedMs + WRITTEN_MS)) return false;
    effects.timers.push({ type: 'arm', id: LAST_WORD_TIMER, delayMs: LOOK_EVERY_MS });
    return true;
  }
}
