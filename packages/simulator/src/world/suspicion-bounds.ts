/** The documented time limits for the link layer to detect a silent peer. */
import { SUSPICION_CAP_FACTOR } from '@nyx/membership/core/links/stall-meter';
import type { Scenario } from '../scenario/scenario.ts';

/** Returns the minimum time after a node's own stall before it may suspect a peer. */
export const suspicionAfterStallMs = ({ linkCount, modeledLinks, heartbeatIntervalMs }: Scenario): number =>
  // The link model restarts its full suspicion timeout after a stall. The real link layer caps the total wait, so after
  // a long stall it may give a peer only two heartbeat intervals to answer.
  linkCount === 0 ? modeledLinks.suspicionTimeoutMs : 2 * heartbeatIntervalMs;

/** Returns the longest time that a running node may take to suspect a silent peer, regardless of earlier stalls. */
export const suspicionCapMs = ({ linkCount, modeledLinks, suspicionTimeoutMs }: Scenario): number =>
  linkCount === 0 ? modeledLinks.suspicionTimeoutMs : SUSPICION_CAP_FACTOR * suspicionTimeoutMs;
