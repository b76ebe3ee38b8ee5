/** A cluster as it runs in a cloud: behind a load balancer, on hosts that are paused. */
import { describe, expect, it } from 'vitest';
import { clusterConfiguration } from '../../../tools/lab/cluster-files.ts';
import { DEADLINE_MS, outputOf, pauseFor, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const [PRIMARY, SECONDARY] = ['nyx-primary', 'nyx-secondary'];
const PAUSE_MS = 30_000;
/** The monitor of `slow` is nearly always in progress, and its timeout is shorter than the pause. */
const configuration = clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0, timing: 'vm' })
  .replace('two-node: true', 'two-node: false')
  .replace(
    /^defaults:/m,
    `  data:
    promotable: {}
    primitive: { agent: ocf:heartbeat:Stateful }
  slow:
    agent: ocf:heartbeat:Delay
    parameters: { startdelay: 0, stopdelay: 600, mondelay: 3 }
    operations: { monitor: { interval: 100ms, timeout: 20s }, stop: { timeout: 15min } }
constraints:
  - { locate: promoted data, prefer: ${PRIMARY} }
  - { locate: nyx-service, prefer: ${PRIMARY} }
  - { locate: slow, prefer: ${PRIMARY} }
options: { without-quorum: freeze }
defaults:`,
  );

describe.skipIf(!canMakeNodes)('a cluster with the timing profile vm', () => {
  const cluster = useCluster({ isWatched: false, configuration });
  const sh = (node: string, script: string) => outputOf(cluster(), node, 'sh', '-c', script);
  const check = (node: string, path: string, options = '') =>
    sh('client', `curl -sk -o /dev/null -w '%{http_code}' ${options} 'https://${node}:2224/healthz/${path}' || true`);
  const health = (...request: Parameters<typeof check>) =>
    expect.poll(() => check(...request), { timeout: DEADLINE_MS, interval: 300, message: request.join(' ') });

  it('passes health checks only where the service runs, and does not audit them', async () => {
    for (const options of ['', '--head', '-X OPTIONS --http1.0 --no-alpn -H Host:']) {
      await health(PRIMARY, 'nyx-service', options).toBe('200');
      await health(SECONDARY, 'nyx-service', options).toBe('503');
    }
    await health(PRIMARY, 'data/promoted').toBe('200');
    await health(SECONDARY, 'data').toBe('200');
    await health(SECONDARY, 'data/promoted').toBe('503');
    await health(PRIMARY, 'data/unpromoted').toBe('503');
    await health(PRIMARY, 'unheard').toBe('503');
    expect((await cluster().lab.api(PRIMARY).audit.list({})).records).toEqual([]);
  });

  it('shows a pause of the active node, and survives it without fencing, restart or failure', async () => {
    const { lastEvent } = await cluster().untilServing();
    const verdict = async () => (await cluster().lab.api(SECONDARY).status()).verdict;
    await pauseFor(cluster(), PRIMARY, PAUSE_MS, () =>
      Promise.all([
        sh(SECONDARY, 'OCF_RESKEY_CRM_meta_timeout=55000 /run/nyx/programs/attrd_updater -n lag -U 1'),
        expect.poll(verdict, { timeout: PAUSE_MS }).toMatchObject({ state: 'unknown', takeover: null }),
      ]),
    );
    await health(PRIMARY, 'slow').toBe('200');
    const events = await cluster().eventsAfter(lastEvent);
    expect(events.filter(({ kind }) => /^(node|link|fencing|operation|failure)/.test(kind))).toEqual([]);
  });

  it.each(['-P 1 -f nyx[d]', '-f nyx-[m]anager'])('fails health checks while a process hangs: %s', async (process) => {
    await sh(PRIMARY, `pkill -STOP ${process}`);
    await health(PRIMARY, 'nyx-service').toBe('503');
    await sh(PRIMARY, `pkill -CONT ${process}`);
    await health(PRIMARY, 'nyx-service').toBe('200');
  });

  it('shows the agent log of a peer whose manager has restarted', async () => {
    await sh(PRIMARY, 'pkill -9 -f nyx-[m]anager');
    await health(PRIMARY, 'nyx-service').toBe('200');
    const log = await sh(SECONDARY, `nyxctl logs data --node ${PRIMARY} --since 1h`);
    expect(log).toContain('nyx-primary  info   promote of data: ok');
    expect(log).not.toContain(SECONDARY);
  });

  it('uses the last known state in maintenance mode only on request', async () => {
    await sh(PRIMARY, 'nyxctl maintenance on');
    await health(PRIMARY, 'nyx-service').toBe('503');
    await health(PRIMARY, 'nyx-service?unmonitored=last-known').toBe('200');
    await sh(PRIMARY, 'nyxctl maintenance off');
    await health(PRIMARY, 'nyx-service').toBe('200');
  });

  it('fails health checks while the service is stopping', async () => {
    await health(PRIMARY, 'slow?unmonitored=last-known').toBe('200');
    const stop = sh(PRIMARY, 'nyxctl stop slow');
    await expect.poll(() => sh(PRIMARY, "pgrep -cfx 'sleep 600' || true"), { timeout: DEADLINE_MS }).toBe('1');
    expect(await check(PRIMARY, 'slow?unmonitored=last-known')).toBe('503');
    await sh(PRIMARY, "pkill -fx 'sleep 600'");
    await stop;
  });

  it('fails health checks without quorum, and names the node whose log is missing', async () => {
    await cluster().lab.kill(PRIMARY);
    await health(SECONDARY, 'data?unmonitored=last-known').toBe('503');
    expect(await sh(SECONDARY, 'cat /run/resource-agents/Stateful-data.state')).toBe('slave');
    const listing = await cluster().lab.api(SECONDARY).resourceLog('nyx-service', { lines: 1 });
    expect(listing).toMatchObject({ lines: [{ node: SECONDARY }], truncated: true, missingNodes: [PRIMARY] });
  });
});
