/** The clusters and faults of the tests of the verdict. */
import type { StatusView } from '@nyx/contract';
import { inLanguage } from '@nyx/foundation/language';
import type { LinkView } from '@nyx/membership/client';
import { expect } from 'vitest';
import { DATA } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import type { Scene, SceneOptions } from './scene.ts';

const withTwoLinks = (text: string): string => text.replace(/\[10\.1\.0\.(\d)\]/g, '[10.1.0.$1, 10.2.0.$1]');

/** A group on a promotable disk. */
export const ON_DISK: SceneOptions = {
  document: withTwoLinks(document('defaults: { stickiness: 100 }\n', 2, { resources: [...GROUP, DATA] })),
};

/** Three nodes: the group on node-1 needs the database `queue` on node-2, and `backup` runs on node-3. */
export const spreadOut = (...constraints: readonly string[]): SceneOptions => ({
  nodeCount: 3,
  document: withTwoLinks(
    document(
      `defaults: { stickiness: 0 }
constraints:
  - { order: [queue, service] }
  - { locate: service, prefer: node-1 }
  - { locate: queue, prefer: node-2 }
  - { locate: backup, prefer: node-3 }
${constraints.map((each) => `  - { ${each} }\n`).join('')}`,
      3,
      { resources: [...GROUP, 'queue', 'backup'] },
    ),
  ),
});

export const PINNED = 'locate: backup, avoid: node != node-3, score: must';

export const setSecondLink = (scene: Scene, state: 'up' | 'down'): void => setLinks(scene, [{}, { state }]);

/** Reports the links between node-1 and node-2 as the ring of node-1 would. By default they are up. */
export function setLinks(scene: Scene, differences: readonly Partial<LinkView>[]): void {
  const links = differences.map((difference, link) => ({
    ...{ peer: scene.core('node-1').configuration?.nodes[1]?.name ?? expect.fail(), link, state: 'up' as const },
    ...{ localAddress: `10.${link + 1}.0.1`, peerAddress: `10.${link + 1}.0.2` },
    ...{ sinceMs: 0, roundTripUs: null, flaps: 0, heardMsAgo: 0, contactMsAgo: 0 },
    ...difference,
  }));
  scene
    .host('node-1')
    .manager?.take({ type: 'links', links, refusedPeers: [], conflictingPeers: [], detectionSkewMs: 250 });
  scene.runFor(100);
}

/** Waits for the takeover check. Returns the status, whose verdict all members must share. */
export function agreedStatus(scene: Scene): StatusView {
  scene.runFor(5000);
  const cores = scene.cluster.hosts.flatMap(({ manager }) => manager?.core ?? []);
  const status = cores[0]?.status() ?? expect.fail();
  const idsOf = ({ verdict }: StatusView) => verdict.problems.map(({ id }) => id);
  for (const core of cores) {
    expect(core.status()).toMatchObject({ verdict: status.verdict, services: status.services });
    expect(idsOf(inLanguage('ja', () => core.status()))).toEqual(idsOf(status));
  }
  return status;
}
