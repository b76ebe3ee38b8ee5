import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DEFAULT_RING_PORT, formatKeyFile, generateKey } from '@nyx/membership';
import { describe, expect, it } from 'vitest';
import { logLinesOf, sendFlood, udpSocketsOf } from '../../../tools/lab/clients/flood.ts';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { pageAt } from '../../documentation/command-lines.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { testOperatorLimits } from '../support/operator-limits.ts';
import { canMakeNodes } from '../support/permission.ts';

/** Sends random datagrams of many sizes. Half of them start with a byte that could be a valid format version. */
const GARBAGE = `
import { createSocket } from 'node:dgram';
import { randomBytes } from 'node:crypto';
const [address, port] = process.argv.slice(-2);
const socket = createSocket('udp4');
for (let count = 0; count < 3000; count += 1) {
  const bytes = randomBytes(count % 1400);
  if (bytes.length > 0 && count % 2 === 0) bytes[0] = count % 4;
  await new Promise((resolve) => socket.send(bytes, Number(port), address, resolve));
}
socket.close();
`;

describe.skipIf(!canMakeNodes)('a cluster that gets unauthenticated traffic', () => {
  const cluster = useCluster();
  const shell = (node: string, script: string) => outputOf(cluster(), node, 'sh', '-c', script);
  const listenerOn = (node: string): Promise<string> =>
    waitFor('a listener that answers', DEADLINE_MS, () =>
      shell(node, "curl -sk -o /dev/null https://localhost:2224/healthz && pgrep -f 'nyx-[l]istener'").catch(
        () => null,
      ),
    );

  it('keeps running while random datagrams arrive at its ring ports', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const before = (await session.status())?.lastEvent ?? 0;
    const program = ['--input-type=module', '--eval', GARBAGE, '--'];
    for (const address of ['10.0.1.1', '10.77.1.1']) {
      await outputOf(session, 'nyx-secondary', process.execPath, ...program, address, String(DEFAULT_RING_PORT));
    }
    await session.untilServing();
    expect(await session.activeNode()).toBe(active);
    expect((await session.eventsAfter(before)).map(({ kind }) => kind)).not.toContain('node-lost');
  });

  it.each([
    ['70 addresses', 70],
    ["the peer's forged addresses", 'peer'],
  ] as const)(
    "keeps a flood on the service network from %s out of the peer's sockets and the log",
    async (_, sources) => {
      const session = cluster();
      const node = 'nyx-secondary';
      const before = (await session.status())?.lastEvent ?? 0;
      const drops = async (isConnected: boolean) =>
        (await udpSocketsOf(session, node))
          .filter((each) => each.isConnected === isConnected)
          .map((each) => each.drops);
      const dropsBefore = await drops(false);
      const flood = { node, network: 'service', links: [0, 1], sources, payload: Buffer.from('x') } as const;
      // The sender has normal priority so that it does not starve other tests. On a busy machine it may need another try.
      await waitFor('a flood that exceeds the budget', DEADLINE_MS, async () => {
        await sendFlood(session, { ...flood, seconds: 2, rate: 60_000 });
        return (await drops(false)).every((count, index) => count > (dropsBefore[index] ?? 0));
      });
      expect(await drops(true)).toEqual([0, 0]);
      const refused = logLinesOf(session, node).flatMap((line) => / refused (192\S+)/.exec(line)?.[1] ?? []);
      expect(refused.length).toBeLessThan(20);
      const codes = async () => (await session.lab.api(node).status()).verdict.problems.map(({ code }) => code);
      await expect.poll(codes).toContain('NYX_CLUSTER_DATAGRAMS_REJECTED');
      expect(await codes()).not.toContain('NYX_CLUSTER_SETTINGS_DIFFER');
      expect(logLinesOf(session, node).filter((line) => line.includes('less protection'))).toEqual([]);
      expect((await session.eventsAfter(before)).map(({ kind }) => kind)).not.toContain('node-lost');
    },
  );

  it('accepts a remote nyxctl only with a valid token and fingerprint', async () => {
    const session = cluster();
    const { lab } = session;
    const said = (...words: readonly string[]) => outputOf(session, 'nyx-primary', 'nyxctl', 'token', ...words);
    const fingerprint =
      (await outputOf(session, 'nyx-primary', 'nyxctl', 'certificate', 'fingerprint')).split(/\s/, 1)[0] ?? '';
    for (const role of ['viewer', 'administrator']) {
      const token = await said('create', role, '--role', role);
      await outputOf(session, 'client', 'sh', '-c', `umask 077; echo ${token} > /tmp/${role}.token`);
    }
    const from = async (role: string, print: string, ...words: readonly string[]): Promise<number | null> => {
      const access = [
        '--url',
        'https://nyx-primary:2224',
        '--token-file',
        `/tmp/${role}.token`,
        '--fingerprint',
        print,
      ];
      return (await lab.exec('client', ['nyxctl', ...words, ...access])).status;
    };
    expect(await from('viewer', fingerprint, 'status')).toBe(0);
    expect(await from('viewer', fingerprint, 'unstandby', '--all')).toBe(4);
    expect(await from('administrator', fingerprint, 'unstandby', '--all')).toBe(0);
    expect(
      await from(
        'administrator',
        fingerprint.replace(/^../, (first) => (first === '00' ? '11' : '00')),
        'status',
      ),
    ).toBe(3);
    await said('remove', 'administrator');
    expect(await from('administrator', fingerprint, 'status')).toBe(4);
  });

  it('serves the API from a process without privileges', async () => {
    const pid = await listenerOn('nyx-primary');
    const status = await shell('nyx-primary', `cat /proc/${pid}/task/*/status`);
    const values = (field: string) =>
      [...new Set(status.match(new RegExp(`(?<=^${field}:\\t).*`, 'gm')))].join().trim();
    expect(['CapPrm', 'NoNewPrivs', 'Seccomp'].map(values)).toEqual(['0'.repeat(16), '1', '2']);
    // A lab in a user namespace has only one user.
    if (process.getuid?.() !== 0) return;
    const [uid, gid] = ['Uid', 'Gid'].map((field) => Number(/^(\d+)(\t\1){3}$/.exec(values(field))?.[1] ?? 0));
    for (const id of [uid, gid]) expect([0, 65_534]).not.toContain(id);
    expect(values('Groups')).toBe('');
    const accessible = (user: string) =>
      shell(
        'nyx-primary',
        `cd /run/nyx/listener; for access in '-r /etc/nyx/cluster.key' '-r /var/lib/nyx/api' '-r /proc/${pid}/mem' \\
          '-w ../api.sock' '-w .' '-w api.sock' '-w control.sock'; do
          if setpriv ${user} --clear-groups test $access; then echo "$access"; fi; done`,
      );
    expect(await accessible(`--reuid=${uid} --regid=${gid}`)).toBe('-w api.sock\n-w control.sock');
    expect(await accessible('--reuid=65534 --regid=65534')).toBe('');
  });

  it('changes the addresses of the listener without a restart', async () => {
    const session = cluster();
    const node = await session.activeNode();
    const { document } = await session.lab.api(node).configuration();
    const apply = (line: string) =>
      outputOf(
        session,
        node,
        'sh',
        '-c',
        'echo "$0" >/tmp/next.yaml; nyxctl config apply /tmp/next.yaml --yes',
        `${document}\n${line}`,
      );
    const answers = async (host: string) =>
      (await session.lab.exec('client', ['curl', '-sk', `https://${host}:2224/healthz`])).status === 0;
    const reachable = () =>
      expect.poll(() => Promise.all([node, SERVICE_ADDRESS].map(answers)), { timeout: DEADLINE_MS });
    await apply('listener: { exclude-floating: true }');
    await reachable().toEqual([true, false]);
    await apply('listener: { addresses: none }');
    await reachable().toEqual([false, false]);
    await expect
      .poll(async () => (await session.nyxctl(node, 'invitation', 'create')).stderr, { timeout: DEADLINE_MS })
      .toContain('listener.addresses');
    await apply('');
    await reachable().toEqual([true, true]);
  });

  it('fails over while the listener is stopped, and replaces a killed listener', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const survivor = otherThan(session, active);
    const pid = await listenerOn(survivor);
    await shell(survivor, `kill -STOP ${pid}`);
    expect((await session.measureTakeover(active)).takeover).toMatchObject({ ok: true, to: survivor });
    await session.lab.exec(survivor, ['kill', '-KILL', pid]);
    await session.bringBack(active);
    expect(await listenerOn(survivor)).not.toBe(pid);
  });

  it('reaches its peer but not a stranger with the firewall rules of SECURITY.md', async () => {
    const session = cluster();
    const rules = /```nft\n(.*?)```/s.exec(pageAt('SECURITY.md'))?.[1] ?? '';
    const health = (from: string, limitS: number) =>
      outputOf(session, from, 'sh', '-c', `curl -sk -m ${limitS} https://192.168.2.121:2224/healthz || echo blocked`);
    await expect.poll(() => health('client', 30), { timeout: DEADLINE_MS }).toContain('"ok"');
    await outputOf(session, 'nyx-primary', 'sh', '-c', 'echo "$0" | nft -f -', rules);
    expect(await health('client', 2)).toContain('blocked');
    expect(await health('nyx-secondary', 30)).toContain('"ok"');
    const links = async () => (await session.lab.api('nyx-primary').status()).nodes.flatMap((node) => node.links);
    await expect.poll(links, { timeout: DEADLINE_MS }).toMatchObject([{ state: 'up' }, { state: 'up' }]);
    await outputOf(session, 'nyx-primary', 'nft', 'delete table inet nyx');
  });

  it('rejects and reports a node with the wrong key, and admits it with the right key', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const stranger = otherThan(session, active);
    await session.lab.stop(stranger);
    const key = join(session.lab.directory.diskOf(stranger), 'etc-nyx', 'cluster.key');
    copyFileSync(key, `${key}.right`);
    writeFileSync(key, formatKeyFile([generateKey()]), { mode: 0o600 });
    await session.lab.start(stranger);
    const said = () => outputOf(session, active, 'nyxctl', 'ring');
    await waitFor('a message about the key', DEADLINE_MS, async () =>
      new RegExp(`${stranger}.*key`).test(await said()),
    );
    expect((await session.status())?.nodes.find(({ name }) => name === stranger)?.state).toBe('left');
    expect(await session.activeNode()).toBe(active);
    await session.lab.kill(stranger);
    copyFileSync(`${key}.right`, key);
    await session.bringBack(stranger);
    expect(await session.activeNode()).toBe(active);
  });

  testOperatorLimits(cluster);
});
