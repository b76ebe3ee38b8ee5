import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isServing } from '../../../tools/lab/cluster-session.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { DEADLINE_MS, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { Traffic } from '../support/traffic.ts';

describe.skipIf(!canMakeNodes)('a cluster that is reconfigured while it runs', () => {
  const cluster = useCluster({ isWatched: false });
  const traffic = new Traffic();
  let before = 0;
  beforeAll(async () => {
    const session = cluster();
    for (const node of session.nodes) await traffic.join(session, node);
    await waitFor('messages from all to all', DEADLINE_MS, () => traffic.lowest(session.nodes.length) > 0);
    before = (await session.status())?.lastEvent ?? 0;
  });
  afterAll(() => traffic.end());

  /** Checks that messages still flow without a gap, and that no node was lost and no operation ran. */
  const undisturbed = async (): Promise<void> => {
    const count = cluster().nodes.length;
    const soFar = traffic.lowest(count);
    await waitFor('more messages', DEADLINE_MS, () => traffic.lowest(count) > soFar + 20);
    expect(traffic.faults).toEqual([]);
    const kinds = (await cluster().eventsAfter(before)).map(({ kind }) => kind);
    for (const kind of ['node-lost', 'fencing-started', 'operation-started']) expect(kinds).not.toContain(kind);
  };

  it('rotates the key on every node with one command', async () => {
    const session = cluster();
    const digests = (): Promise<readonly string[]> =>
      Promise.all(session.nodes.map((node) => outputOf(session, node, 'sha256sum', '/etc/nyx/cluster.key')));
    const [former] = await digests();
    const [first = ''] = session.nodes;
    expect(await outputOf(session, first, 'nyxctl', 'key', 'rotate')).toContain('The old key was deleted.');
    const now = await digests();
    expect(new Set(now).size).toBe(1);
    expect(now).not.toContain(former);
    await undisturbed();
  });

  it('presents a certificate of the new CA on every address after a key rotation', async () => {
    const session = cluster();
    const [first = '', second = ''] = session.nodes;
    const authorityOf = (node: string): Promise<string> => outputOf(session, node, 'nyxctl', 'certificate', 'show');
    const former = await authorityOf(first);
    const presented = () =>
      outputOf(session, first, 'sh', '-c', 'openssl s_client -connect localhost:2224 </dev/null | openssl x509');
    const before = await presented();
    await outputOf(session, second, 'nyxctl', 'key', 'rotate');
    await expect.poll(presented, { timeout: DEADLINE_MS }).not.toBe(before);
    const authority = await authorityOf(first);
    expect(await authorityOf(second)).toBe(authority);
    expect(authority).not.toBe(former);
    const ask = (trusted: string, host: string): Promise<string> =>
      outputOf(
        session,
        second,
        'sh',
        '-c',
        'echo "$0" >/tmp/trusted.pem; curl -s --cacert /tmp/trusted.pem --connect-to "::$1:" https://nyx.invalid:2224/healthz || echo refused',
        trusted,
        host,
      );
    for (const host of ['10.0.1.1', '10.77.1.1', '192.168.2.235', 'localhost']) {
      expect(await ask(authority, host)).toContain('ok');
      expect(await ask(former, host)).toBe('refused');
    }
  });

  it("names the port that another process holds as the cause of a link's failure", async () => {
    const session = cluster();
    const [node = ''] = session.nodes;
    const sh = (script: string) => outputOf(session, node, 'sh', '-c', script);
    const problems = async () => JSON.stringify((await session.lab.api(node).status()).verdict.problems);
    const [device, address = ''] = (await sh("ip -o -4 address | awk '/ 10\\.77\\.1\\./ {print $2, $4}'")).split(' ');
    const untilProblems = () => expect.poll(problems, { timeout: DEADLINE_MS });
    // The ring gives up its port only while the address is missing.
    await sh(`ip address del ${address} dev ${device}`);
    await untilProblems().toContain(`${node} cannot use link 1: no interface of this host has the address`);
    const hold = "dgram.createSocket('udp4').bind(291, () => console.log(process.pid))";
    const holder = await sh(`{ ${process.execPath} -e "${hold}" 2>/dev/null & } | head -n 1`);
    await sh(`ip address add ${address} dev ${device}`);
    await untilProblems().toMatch(/cannot use link 1: port 291 on \S+ is in use by another process/);
    await sh(`kill ${holder}`);
    await untilProblems().not.toContain('ink 1');
    await undisturbed();
  });

  it('reloads link addresses from the files, warns until they are applied, and survives a manager restart', async () => {
    const session = cluster();
    const [first = '', second = ''] = session.nodes;
    for (const [index, node] of session.nodes.entries()) {
      const device = await outputOf(session, node, 'sh', '-c', "ip -o -4 address | awk '/ 10\\.77\\.1\\./ {print $2}'");
      await outputOf(session, node, 'ip', 'address', 'add', `10.78.1.${index + 1}/24`, 'dev', device);
      await outputOf(session, node, 'sed', '-i', 's/10\\.77\\.1\\./10.78.1./g', '/etc/nyx/nyx.yaml');
      expect(await outputOf(session, node, 'nyxctl', 'reload')).toContain('The links have changed');
    }
    const hasLink = ({ nodes }: { nodes: readonly { links: readonly { peerAddress: string; state: string }[] }[] }) =>
      nodes.some(({ links }) =>
        links.some(({ peerAddress, state }) => peerAddress.startsWith('10.78.1.') && state === 'up'),
      );
    await session.untilStatus('the new link up', DEADLINE_MS, hasLink);
    await session.untilStatus('a warning of the links', DEADLINE_MS, ({ verdict }) =>
      verdict.problems.some(({ code }) => code === 'NYX_CLUSTER_SETTINGS_PENDING'),
    );
    await outputOf(session, first, 'nyxctl', 'config', 'apply', '/etc/nyx/nyx.yaml');
    await session.untilStatus('no warning of the links', DEADLINE_MS, ({ verdict }) =>
      verdict.problems.every(({ code }) => code !== 'NYX_CLUSTER_SETTINGS_PENDING'),
    );
    await undisturbed();
    const managerOf = async (): Promise<string> =>
      (await session.lab.exec(second, ['pgrep', '-f', 'nyx-manager'])).stdout.trim();
    const former = await managerOf();
    await outputOf(session, second, 'pkill', '-9', '-f', 'nyx-manager');
    await waitFor('another manager', DEADLINE_MS, async () => {
      const now = await managerOf();
      return now !== '' && now !== former;
    });
    // Query the restarted node itself, because its peer may not have noticed the restart yet.
    const own = await waitFor('a status from the new manager', DEADLINE_MS, async () => {
      const status = await session.lab
        .api(second)
        .status()
        .catch(() => null);
      return status !== null && isServing(status) && status;
    });
    expect(own.verdict.problems.filter(({ code }) => code === 'NYX_CLUSTER_SETTINGS_DIFFER')).toEqual([]);
  });
});
