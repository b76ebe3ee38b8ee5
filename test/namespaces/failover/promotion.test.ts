import { describe, expect, it } from 'vitest';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

/** The lab's service, colocated with a promotable resource that uses the unmodified `Stateful` agent. */
const configuration = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0 }).replace(
  /^defaults:/m,
  `  data:
    promotable: { notify: true }
    primitive: { agent: ocf:heartbeat:Stateful, operations: { monitor: { interval: 1s } } }
constraints:
  - { colocate: nyx-service, with: promoted data }
  - { order: [promote data, nyx-service] }
  - { locate: promoted data, prefer: nyx-primary }
  - { locate: promoted data, prefer: nyx-secondary }
defaults:`,
);

/** Reads the role from the agent's own state file on a node. */
const roleOn = (session: ClusterSession, node: string): Promise<string> =>
  outputOf(session, node, 'sh', '-c', 'cat /run/resource-agents/Stateful-data.state');

describe.skipIf(!canMakeNodes)('a promotable resource on real nodes', () => {
  const cluster = useCluster({ configuration });

  it('is promoted where the service runs, and on the other node only after fencing', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    expect([await roleOn(session, active), await roleOn(session, other)]).toEqual(['master', 'slave']);
    expect((await session.nyxctl(other, 'status')).stdout).toContain(`promoted on ${active}, unpromoted on ${other}`);
    const before = (await session.status())?.lastEvent ?? 0;
    const { takeover } = await session.measureTakeover(active);
    expect(takeover).toMatchObject({ ok: true, from: active, to: other });
    expect(await roleOn(session, other)).toBe('master');
    const steps = (await session.eventsAfter(before)).flatMap(({ kind, resource, data }) =>
      kind === 'fencing-succeeded'
        ? ['fenced']
        : kind === 'operation-started' && resource === 'data'
          ? [data.operation]
          : [],
    );
    expect(steps.indexOf('promote')).toBeGreaterThan(steps.indexOf('fenced'));
    await session.bringBack(active);
    expect([await roleOn(session, active), await roleOn(session, other)]).toEqual(['slave', 'master']);
  });

  it('moves together with the service on `nyxctl move`', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const { status, stdout, stderr } = await session.nyxctl(other, 'move', 'data');
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout).toContain(`data`);
    expect(await session.activeNode()).toBe(other);
    expect([await roleOn(session, active), await roleOn(session, other)]).toEqual(['slave', 'master']);
  });
});
