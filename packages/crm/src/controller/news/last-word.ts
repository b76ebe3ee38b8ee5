/**
 * Delays the shutdown of the last member until the alert that the services are down has been delivered, because no node
 * can send it afterward. An unresponsive recipient delays the shutdown by at most ten seconds.
 */
import type { ClusterModel } from '@nyx/scheduler';
import type { Effects } from '../effects.ts';
import { type ClusterState, counts, isLeaving } from '../state/cluster-state.ts';
import { type ServiceView, seeServices } from './services.ts';

export const LAST_WORD_TIMER = 'news/last-word';
const HELD_MAX_MS = 10_000;
/** The time for a delivery to be recorded on disk, so that the alert is not repeated after a restart. */
const WRITTEN_MS = 1000;
const LOOK_EVERY_MS = 200;

export const isEverybodyLeaving = ({ nodes }: ClusterState): boolean => nodes.filter(counts).every(isLeaving);

export class LastWord {
  /** When the delay began, and when an alert was last seen pending. */
  #held: { readonly sinceMs: number; owedMs: number } | null = null;

  /**
   * Returns whether the DC, which has stopped all resources, must delay its shutdown. If so, arms a timer for the next
   * check.
   */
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
