import { describe, expect, it } from 'vitest';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

describe.skipIf(!canMakeNodes)('nyxctl failover test', () => {
  const cluster = useCluster({ isWatched: false });

  it('power-cycles the active node, measures the downtime, and leaves the cluster ready for another failover', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const survivor = otherThan(session, active);
    await session.untilStatus(
      'another node that could take over',
      DEADLINE_MS,
      ({ takeoverGaps }) => takeoverGaps?.length === 0,
    );
    const onItself = await session.lab.exec(active, ['nyxctl', 'failover', 'test', '--yes']);
    expect(onItself).toMatchObject({
      status: 4,
      stderr: expect.stringContaining(`Run it on ${survivor}: nyxctl failover test`),
    });
    const findings = JSON.parse(await outputOf(session, survivor, 'nyxctl', 'failover', 'test', '--yes', '--json'));
    expect(findings).toMatchObject({ node: active, measured: true, rejoined: true });
    expect(findings.downtimeMs).toBeGreaterThan(0);
    expect(await session.activeNode()).toBe(survivor);
    const status = await session.status();
    expect(status).toMatchObject({
      lastFailoverTest: { node: active, downtimeMs: findings.downtimeMs },
      takeoverGaps: [],
    });
    expect(await outputOf(session, survivor, 'ip', '-oneline', 'address')).toContain(SERVICE_ADDRESS);
  });
});
