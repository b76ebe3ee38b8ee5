import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ClusterSession, isServing } from '../../tools/lab/cluster-session.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import type { ClientLine } from '../../tools/soak/client.ts';
import { DEADLINE_MS, outputOf, useCluster } from './bed.ts';
import { canMakeNodes } from './permission.ts';

const CLIENT = fileURLToPath(new URL('../../tools/soak/client.ts', import.meta.url));

/** Runs a ring client on every node that multicasts numbered messages, and records any gap or membership change. */
class Traffic {
  readonly faults: string[] = [];
  readonly #clients: ChildProcess[] = [];
  /** The last message number for each pair of receiver and sender. */
  readonly #last = new Map<string, number>();
  readonly #members = new Map<string, number>();

  async join({ lab }: ClusterSession, node: string): Promise<void> {
    const command = [process.execPath, CLIENT, '/run/nyx/ring.sock', node];
    const client = await lab.spawnIn(node, command, { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#clients.push(client);
    if (client.stdout) createInterface({ input: client.stdout }).on('line', (line) => this.#take(node, line));
  }

  /**
   * Returns the highest message number that every node has received from every node, or 0 until all pairs have
   * communicated.
   */
  lowest(nodeCount: number): number {
    return this.#last.size < nodeCount * nodeCount ? 0 : Math.min(...this.#last.values());
  }

  end(): void {
    for (const client of this.#clients) client.kill('SIGKILL');
  }

  #take(node: string, text: string): void {
    const line = JSON.parse(text) as ClientLine;
    if (line.session > 1) this.faults.push(`${node} has lost its ring`);
    if ('configuration' in line) this.#configured(node, line.configuration.split(' ').length - 2);
    if (!('message' in line)) return;
    const [sender = '', digits] = line.message.split(':');
    const key = `${node} from ${sender}`;
    const last = this.#last.get(key);
    const number = Number(digits);
    if (last !== undefined && number !== last + 1) this.faults.push(`${key}: ${number} after ${last}`);
    this.#last.set(key, number);
  }

  #configured(node: string, members: number): void {
    if (members < (this.#members.get(node) ?? 0)) this.faults.push(`${node} saw a member leave`);
    this.#members.set(node, members);
  }
}

describe.skipIf(!canMakeNodes)('a cluster that is reconfigured while it runs', () => {
  const cluster = useCluster();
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
    const authorityOf = (node: string): Promise<string> => outputOf(session, node, 'nyxctl', 'certificate');
    const former = await authorityOf(first);
    await outputOf(session, second, 'nyxctl', 'key', 'rotate');
    const authority = await authorityOf(first);
    expect(await authorityOf(second)).toBe(authority);
    expect(authority).not.toBe(former);
    const ask = (trusted: string, host: string): Promise<string> =>
      outputOf(
        session,
        second,
        'sh',
        '-c',
        'echo "$0" >/tmp/trusted.pem; curl -s --cacert /tmp/trusted.pem "$1" || echo refused',
        trusted,
        `https://${host}:2224/healthz`,
      );
    for (const host of ['12.0.1.1', '10.77.1.1', '192.168.2.235', 'localhost']) {
      expect(await ask(authority, host)).toContain('ok');
      expect(await ask(former, host)).toBe('refused');
    }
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
    const changed = await session.untilStatus('the new link up', DEADLINE_MS, hasLink);
    expect(changed.warnings.map(({ code }) => code)).toContain('NYX_CLUSTER_LINKS_DIFFER');
    await outputOf(session, first, 'nyxctl', 'config', 'apply', '/etc/nyx/nyx.yaml');
    await session.untilStatus('no warning of the links', DEADLINE_MS, ({ warnings }) =>
      warnings.every(({ code }) => code !== 'NYX_CLUSTER_LINKS_DIFFER'),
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
    expect(own.warnings.filter(({ code }) => code === 'NYX_CLUSTER_SETTINGS_DIFFER')).toEqual([]);
  });
});
