/** Records when the scheduler must run again because something expires. */
import type { Cluster } from './cluster.ts';

/** Requests another scheduler run just after `expiryMs`, unless an earlier run is already requested. */
export function recheckAfter(cluster: Cluster, expiryMs: number): void {
  const next = expiryMs + 1;
  if (cluster.nowMs < next) cluster.recheckAtMs = Math.min(next, cluster.recheckAtMs ?? next);
}
