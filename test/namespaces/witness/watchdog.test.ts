/** Tests the watchdog that the manager arms for a witness, with the lab's model device and no fence device. */
import { describe, expect, it } from 'vitest';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { LabWitness } from '../../../tools/lab/witness.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

/** Long enough for `nyxd` to restart on a busy machine. */
const TIMEOUT_MS = 15_000;

describe.skipIf(!canMakeNodes)('the watchdog of a witness', () => {
  const cluster = useCluster({ isWatched: false }, async (session) => {
    await session.untilServing();
    const node = await session.activeNode();
    const { document } = await session.lab.api(node).configuration();
    const section = (await LabWitness.begin(session.lab)).section({
      timeout: '8s',
      watchdog: { timeout: `${TIMEOUT_MS}ms` },
    });
    const changed = document.replace(/^fencing:\n( .*\n)+/m, section);
    expect(await session.lab.exec(node, ['nyxctl', 'config', 'apply', '-'], changed)).toMatchObject({ status: 0 });
  });
  const untilReady = () =>
    cluster().untilStatus(
      'both watchdogs armed',
      DEADLINE_MS,
      ({ witness, settled, takeoverGaps }) => witness?.state === 'ready' && settled && takeoverGaps?.length === 0,
    );

  it('passes from a killed ring process to the next one without being closed', async () => {
    const session = cluster();
    const { witness } = await untilReady();
    expect(witness?.nodes.map(({ takeoverMs }) => (takeoverMs ?? Infinity) < 3 * TIMEOUT_MS)).toEqual([true, true]);
    const active = await session.activeNode();
    const shell = (script: string) => outputOf(session, active, 'sh', '-c', script);
    const keeper = await shell('cat /run/nyx/watchdog-keeper.pid');
    await shell(`kill -KILL $(ps -o ppid= -p ${keeper})`);
    await waitFor('the next ring process to feed the watchdog', DEADLINE_MS, async () => {
      const { status, stdout } = await session.nyxctl(active, 'ring', '--json');
      return status === 0 && JSON.parse(stdout).watchdog.state === 'fed';
    });
    await untilReady();
    expect(await shell(`readlink /proc/${keeper}/fd/3`)).toBe('/dev/watchdog');
    for (const node of session.nodes) expect(await session.lab.machine(node)).toMatchObject({ boots: 1 });
  });

  it('resets the active node in a failover test, which measures the reset', async () => {
    const session = cluster();
    await untilReady();
    const active = await session.activeNode();
    const survivor = otherThan(session, active);
    const outcome = JSON.parse(await outputOf(session, survivor, 'nyxctl', 'failover', 'test', '--yes', '--json'));
    expect(outcome).toMatchObject({ node: active, measured: true, rejoined: true });
    expect(outcome.takeoverMs).toBeGreaterThan(TIMEOUT_MS);
    expect(await session.lab.machine(active)).toMatchObject({ boots: 2 });
    expect(await session.lab.machine(survivor)).toMatchObject({ boots: 1 });
    expect(await session.activeNode()).toBe(outcome.backOnNode ? active : survivor);
    // The file is empty if the machine was too busy for a valid measurement.
    expect(await outputOf(session, active, 'ls', '/var/lib/nyx/ring')).toContain('watchdog-reset-time');
  });
});
