import { describe, expect, it } from 'vitest';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import { type ClusterSession, isServing } from '../../../tools/lab/cluster-session.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

/** The lab's cluster with fabric fencing on a shared disk, and no power fencing. */
const configuration = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0 }).replace(
  /^fencing:\n(?: {2}.*\n)+/m,
  'fencing:\n  reservation: { agent: fence_nyx_disk, targets: [nyx-primary, nyx-secondary], unfence: true }\n',
);

/** Returns the reservation keys that may write to the disk. A node's key is its id. */
const keysOf = async (session: ClusterSession, node: string): Promise<readonly string[]> =>
  (await outputOf(session, node, 'ls', '/run/nyx-lab/power/disk')).split('\n');

describe.skipIf(!canMakeNodes)('fabric fencing with a shared disk on real nodes', () => {
  const cluster = useCluster({ isWatched: false, configuration });

  it('unfences both nodes before any resource starts', async () => {
    const session = cluster();
    expect(await keysOf(session, 'nyx-primary')).toEqual(['1', '2']);
    const events = await session.eventsAfter(0);
    const firstOf = (wanted: (event: (typeof events)[number]) => boolean): number => events.findIndex(wanted);
    const active = await session.activeNode();
    const unfenced = firstOf(({ kind, node }) => kind === 'unfencing-succeeded' && node === active);
    const started = firstOf(({ kind, data }) => kind === 'operation-started' && data.operation === 'start');
    expect(unfenced).toBeGreaterThanOrEqual(0);
    expect(unfenced).toBeLessThan(started);
  });

  it('revokes the access of a frozen node, which must stop its resources before it is unfenced', async () => {
    const session = cluster();
    const frozen = await session.activeNode();
    const other = otherThan(session, frozen);
    const before = (await session.status())?.lastEvent ?? 0;
    await session.lab.request({ command: 'pause', node: frozen });
    await session.untilStatus('the service on the other node', DEADLINE_MS, ({ resources }) =>
      resources.every(({ state, node }) => state === 'started' && node === other),
    );
    expect(await keysOf(session, other)).toHaveLength(1);
    const takenOver = (await session.status())?.lastEvent ?? before;
    await session.lab.request({ command: 'resume', node: frozen });
    // A resumed node briefly reports the state from before it was frozen.
    const { seenBy } = await session.untilStatus(
      'both nodes online, and the service still on the other node',
      DEADLINE_MS,
      (status) => isServing(status) && status.resources.every(({ node }) => node === other),
    );
    expect(await keysOf(session, other)).toEqual(['1', '2']);
    // Read the journal of the node that reported this status, because the other node may lag behind.
    const { events: since } = await session.lab.api(seenBy).events(takenOver);
    const stops = since.filter(({ kind, data }) => kind === 'operation-started' && data.operation === 'stop');
    expect(stops.map(({ node }) => node)).not.toContain(other);
    expect(stops.map(({ resource }) => resource)).toContain('res_nginx');
    const unfenced = since.findIndex(({ kind, node }) => kind === 'unfencing-succeeded' && node === frozen);
    expect(unfenced).toBeGreaterThan(since.findLastIndex((event) => stops.includes(event)));
  });
});
