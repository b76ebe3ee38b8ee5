/** Starts a cluster of two nodes on the real link layer, with two links and the timing of a profile. */
import { detectionSkewMs } from '@nyx/crm/core';
import type { TimingProfile } from '@nyx/membership';
import { ringTimingOf, TIMING_PROFILES } from '@nyx/membership/timing';
import { ringScenario } from '../../src/managed/scenario/ring-scenario.ts';
import { NodeBody } from '../../src/world/node-body.ts';
import { document } from './documents.ts';
import { Scene, type SceneOptions } from './scene.ts';

export const PROFILES = Object.keys(TIMING_PROFILES) as TimingProfile[];
export const LINKS = [0, 1];
const LINK_POLL_MS = 400;

export function timedScene(profile: TimingProfile, options: SceneOptions = {}): Scene {
  const timing = TIMING_PROFILES[profile];
  const { heartbeatIntervalMs, suspicionTimeoutMs } = timing;
  const links = { linkCount: LINKS.length, heartbeatIntervalMs, suspicionTimeoutMs };
  const ring = { ...ringScenario(2), ...links, timing: ringTimingOf(timing) };
  const terms = { ring, detectionSkewMs: detectionSkewMs([timing]), ...options.terms };
  return Scene.started({ document: document(`timing: ${profile}\n`), ...options, terms });
}

/** Passes the status of the links to each manager, as its shell does. */
export function pollLinks(scene: Scene): void {
  const { hosts, queue, terms } = scene.cluster;
  const rest = { refusedPeers: [], conflictingPeers: [], detectionSkewMs: terms.detectionSkewMs };
  for (const { ring, manager } of hosts)
    if (ring.body instanceof NodeBody) manager?.take({ type: 'links', links: ring.body.links(ring.clockMs), ...rest });
  queue.after(LINK_POLL_MS, () => pollLinks(scene));
}
