/** Tests the `nyxctl status` screens at 80 columns, and the output while processes are down. */

import { statuses } from '@nyx/api/testing';
import type { StatusView } from '@nyx/contract';
import { forPrograms, nodeId, nodeName, silentLog, withoutCommandMarks } from '@nyx/foundation';
import { type RunningRing, startRing, TIMING_PROFILES } from '@nyx/membership';
import { connectRing, type RingStatus } from '@nyx/membership/client';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { shortStatusScreen, statusScreen } from '../src/screens/status-screen.ts';
import { plainStyles } from '../src/terminal/terminal.ts';
import { type NyxctlFixture, nyxctlFixture, timeless } from './nyxctl-fixture.ts';

const WIDE = { columns: 200, styles: plainStyles };

let fixture: NyxctlFixture;
beforeEach(() => {
  fixture = nyxctlFixture();
});
afterEach(() => fixture.remove());

/**
 * Starts a real in-process ring as the first of two nodes, and waits until it has formed. The second node never joins.
 */
const aloneRing = async (
  manager: RingStatus['manager'] = { state: 'down', restarts: 3, reason: 'it ended 3 times within a minute' },
): Promise<RunningRing> => {
  const address = (node: number, link: number) => `127.${201 + (process.pid % 50)}.${link}.${node}`;
  const ring = await startRing({
    cluster: 'nyx',
    self: nodeName('nyx-primary'),
    nodes: ['nyx-primary', 'nyx-secondary'].map((name, index) => ({
      id: nodeId(index + 1),
      name: nodeName(name),
      addresses: [address(index + 1, 0), address(index + 1, 1)],
    })),
    port: 15_905,
    keys: [new Uint8Array(32).fill(7)],
    timing: TIMING_PROFILES.default,
    quorum: { twoNode: true, waitForAll: true },
    stateDirectory: `${fixture.directory}/ring`,
    runDirectory: fixture.directory,
    socketPath: fixture.ringSocketPath,
    log: silentLog,
    realtime: { active: false, reason: 'not permitted here' },
    manager: () => manager,
  });
  const memberCount = () => ring.status().membership.configuration.members.length;
  await expect.poll(memberCount, { timeout: 20_000 }).toBe(1);
  return ring;
};

describe('the status screen', () => {
  it('explains an OCF exit code, unless its name would mislead', () => {
    const screenFor = (exitCode: number): string => {
      const status = statuses.failedResourceStatus();
      status.failures = status.failures.map((failure) => ({ ...failure, exitCode }));
      return statusScreen(status, { columns: 200, styles: plainStyles }).join();
    };
    expect(screenFor(4)).toContain('(insufficient privileges)');
    expect(screenFor(5)).not.toContain('not installed');
  });

  it.each(['exit code 5', 'exit code 5, no such file'])('prints the exit code only once: %s', (reason) => {
    const status = statuses.failedResourceStatus();
    status.failures = status.failures.slice(0, 1).map((failure) => ({ ...failure, exitCode: 5, reason }));
    const screen = statusScreen(status, { columns: 200, styles: plainStyles }).join();
    expect(screen.match(/exit code 5/g)).toHaveLength(1);
    expect(screen.includes('no such file')).toBe(reason.includes('no such file'));
  });

  it('prints only once why this node is waiting', () => {
    const reason = 'a peer may know more';
    const nodes = statuses.healthyStatus().nodes.map((node) => ({ ...node, pending: reason }));
    const status = statuses.healthyStatus({ manager: { state: 'joining', reason }, nodes }, { isCurrent: false });
    expect(
      statusScreen(status, WIDE)
        .join()
        .match(/peer may know more/g),
    ).toHaveLength(1);
  });

  it('prints a fencing error once, whichever nodes ran the agents', () => {
    const warnings = (['fencing', 'device'] as const).map((kind, index) => ({
      code: 'NYX_CLUSTER_FENCING_FAILS',
      message: `${kind} failed`,
      remedy: 'Repair it.',
      problem: { kind, error: `no route (on node-${index})` },
    }));
    const screen = statusScreen(statuses.healthyStatus({}, { warnings }), WIDE).join();
    expect(screen.match(/no route/g)).toHaveLength(1);
  });

  it.each(['started', 'unknown'] as const)('says "last seen" only of a location that is in doubt: %s', (state) => {
    const status = statuses.healthyStatus();
    const services = status.services.map((each) => ({ ...each, state: 'unknown' as const }));
    const resources = status.resources.map((each) => ({ ...each, state }));
    const screen = shortStatusScreen({ ...status, services, resources }, WIDE).join();
    expect(screen.includes('last seen')).toBe(state === 'unknown');
  });

  it('shows a countdown at once, and the details of a problem only with --details', async () => {
    const countdown = { label: 'Time until fencing', endsAt: '2026-01-01T12:00:12.000Z' };
    const problem = { countdown, nextStep: null, details: ['The peer goes first.'] };
    const warnings = [{ code: 'NYX_CLUSTER_FENCING_FAILS', message: 'beta is lost', remedy: '', problem }];
    fixture.service.show({ ...statuses.healthyStatus({}, { warnings }), lastEvent: 0 });
    await fixture.startApi();
    const [{ stdout: brief }, { stdout: full }] = [
      await fixture.ask('status'),
      await fixture.ask('status', '--details'),
    ];
    expect(brief).toMatch(/Time until fencing: 12 s .*\n.*No action is needed.*\n.*nyxctl status --details/);
    expect([brief, full].map((screen) => screen.includes('The peer goes first.'))).toEqual([false, true]);
  });

  it('has one line for each service of a large cluster, unless the details are requested', () => {
    const status = statuses.healthyStatus();
    const resources = [1, 2, 3, 4, 5].flatMap((n) => status.resources.map((each) => ({ ...each, id: each.id + n })));
    const screens = [false, true].map((showsDetails) =>
      statusScreen({ ...status, resources }, { ...WIDE, showsDetails }),
    );
    expect(screens.map((lines) => lines.join().includes('res_ip5'))).toEqual([false, true]);
    expect(screens[0]).toContain('  ● nyx-service  healthy  nyx-primary');
  });

  it('has a short form, in which one long name does not pad the other lines', async () => {
    const status = statuses.linkDownStatus();
    const services = ['web', 'mail', 'a-name-that-is-wider-than-half-of-the-terminal'].flatMap((id, failCount) =>
      status.services.map((service) => ({ ...service, id, failCount })),
    );
    const lines = shortStatusScreen({ ...status, services }, { ...WIDE, columns: 80 });
    await expect(withoutCommandMarks(`${lines.join('\n')}\n`)).toMatchFileSnapshot('golden/status-short.txt');
  });

  it.each(Object.entries(statuses))('%s', async (name, make) => {
    fixture.service.show({ ...make(), lastEvent: 0 });
    await fixture.startApi();
    const { code, stdout, stderr } = await fixture.ask('status');
    expect([code, stderr]).toEqual([0, '']);
    expect(Math.max(...stdout.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80);
    await expect(stdout).toMatchFileSnapshot(`golden/status-${name}.txt`);
  });

  it.each(Object.entries(statuses))('%s says each problem once, also on a screen that scrolls', (_, make) => {
    const status = make();
    for (const rows of [Infinity, 5]) {
      const screen = withoutCommandMarks(statusScreen(status, { ...WIDE, columns: 1000 }, rows).join('\n'));
      for (const { summary } of status.verdict.problems) expect(screen.split(summary)).toHaveLength(2);
    }
  });

  it('fits four healthy services with their volumes and a witness into 24 lines, with the services first', () => {
    const status = statuses.witnessStatus();
    const names = ['site', 'mail', 'files', 'wiki'];
    const copies = statuses.replicasDifferStatus().replicas.map((copy) => ({ ...copy, differingKib: 0 }));
    const lines = statusScreen(
      {
        ...status,
        services: names.flatMap((id) => status.services.map((service) => ({ ...service, id }))),
        resources: names.flatMap((group) => status.resources.map((each) => ({ ...each, id: group + each.id, group }))),
        replicas: names.flatMap((name) => copies.map((copy) => ({ ...copy, resource: `${name}-data` }))),
      },
      { ...WIDE, columns: 80 },
    );
    expect(lines.length).toBeLessThan(24);
    expect(lines.join('\n')).toMatch(/Services.*site.*mail.*files.*wiki.*Nodes.*Quorum/s);
  });

  it.each([
    [{ unansweredMs: 17_000 }, /\? nyx-secondary +not responding +link 0 no reply for 17 s/],
    [{ state: 'down', localProblem: 'the port is in use' }, /down +link 0 for .*, the port is in use/],
  ] as const)('shows what is known about links that carry nothing: %j', (difference, line) => {
    const styles = { good: String, warn: String, bad: String, dim: String, bold: String };
    const status = statuses.healthyStatus();
    const nodes = status.nodes.map((node) => ({
      ...node,
      links: node.links.map((each) => ({ ...each, ...difference })),
    }));
    expect(statusScreen({ ...status, nodes }, { columns: 120, styles }).join('\n')).toMatch(line);
  });

  it('reports a waiting node in both status and events', async () => {
    fixture.service.show({ manager: { state: 'joining', reason: 'it waits for beta' } });
    await fixture.startApi();
    expect((await fixture.ask('status')).stdout).toContain('it waits for beta');
    expect((await fixture.ask('events')).stderr).toContain('lacks newer events. Current state: it waits for beta');
  });

  it('prints the API response unchanged with --json', async () => {
    await fixture.startApi();
    const { stdout } = await fixture.ask('status', '--json');
    expect(JSON.parse(stdout)).toEqual(fixture.service.status());
  });
});

describe('status --check', () => {
  it.each([
    ['healthyStatus', 0, 'NYX OK - nyx (healthy): nyx-service is running on'],
    ['linkDownStatus', 1, 'Link 0 between'],
    ['lostUnfencedStatus', 2, 'NYX CRITICAL - nyx (unknown): nyx-service may be down.'],
  ] as const)('prints one line for %s and exits with %i', async (name, exit, text) => {
    fixture.service.show(statuses[name]());
    await fixture.startApi();
    const { code, stdout } = await fixture.ask('status', '--check');
    expect([code, stdout.split('\n')]).toEqual([exit, [expect.stringContaining(text), '']]);
    const json = await fixture.ask('status', '--check', '--json');
    expect([json.code, JSON.parse(json.stdout)]).toEqual([exit, forPrograms(fixture.service.status().verdict)]);
  });

  it.each([[[]], [['--url', 'https://127.0.0.1:1', '--token-file', '/missing']]])(
    'reports unknown if the status cannot be retrieved: %j',
    async (options) => {
      const result = await fixture.ask('status', '--check', ...options);
      expect(result).toMatchObject({ code: 3, stdout: expect.stringMatching(/^NYX UNKNOWN - .+\n$/) });
    },
  );
});

describe('the status while the manager is down', () => {
  it('comes from the ring process and reports that the manager is down', async () => {
    const ring = await aloneRing();
    try {
      const { code, stdout, stderr } = await fixture.ask('status');
      expect([code, stderr]).toEqual([0, '']);
      expect(stdout).toContain('nyx (unknown): The manager on nyx-primary is down');
      expect(stdout).toContain('ended 3 times within a minute');
      expect(stdout).toMatch(/nyx-primary +online +this node/);
      expect(stdout).toMatch(/nyx-secondary +never seen/);
      const json = JSON.parse((await fixture.ask('status', '--json')).stdout) as StatusView;
      expect(json.manager.state).toBe('down');
      expect(Object.keys(json).sort()).toEqual(Object.keys(statuses.healthyStatus()).sort());
      expect(json.nodes.find((node) => node.name === 'nyx-secondary')?.links).toHaveLength(2);
    } finally {
      await ring.close();
    }
  });

  it.each([
    [0, '? nyx (unknown): The manager on nyx-primary is starting'],
    [1, '✗ nyx (unknown): The manager on nyx-primary is down'],
  ])('distinguishes a starting manager from a crashed one after %i restarts', async (restarts, words) => {
    const ring = await aloneRing({ state: 'up', restarts, reason: '' });
    try {
      expect((await fixture.ask('status')).stdout).toContain(words);
    } finally {
      await ring.close();
    }
  });

  it.each(['ring', 'links', 'quorum'])('%s shows the state of the ring', async (command) => {
    const ring = await aloneRing();
    try {
      const { code, stdout } = await fixture.ask(command);
      expect(code).toBe(0);
      expect(stdout).toContain(
        { ring: 'nyx-secondary', links: 'nyx-secondary', quorum: 'two-node and wait-for-all' }[command],
      );
      expect(Math.max(...stdout.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80);
      const json = JSON.parse((await fixture.ask(command, '--json')).stdout) as object;
      expect(Object.keys(json).length).toBeGreaterThan(0);
    } finally {
      await ring.close();
    }
  });

  it.each([
    [['votes', 'expect', '1'], 'NYX_RING_QUORUM_IMPOSSIBLE'],
    [['reload'], 'This ring process does not support that request.'],
  ])('sends %j directly to the ring process', async (words, refusal) => {
    const ring = await aloneRing();
    try {
      const { code, stderr } = await fixture.ask(...words);
      expect(code).toBe(4);
      expect(stderr).toContain('The manager is not responding. Sending the request directly to the ring process.');
      expect(stderr).toContain(refusal);
    } finally {
      await ring.close();
    }
  });

  it('ring --watch --json prints one line per update until interrupted', async () => {
    const ring = await aloneRing();
    try {
      const watched = fixture.watch('ring', '--watch', '--json');
      await vi.waitUntil(() => watched.lineCount() >= 2, { timeout: 20_000 });
      expect(JSON.parse(watched.lines()[0] ?? '')).toMatchObject({ watchdog: { state: 'unusable' }, supervised: [] });
      expect(await watched.interrupt()).toBe(0);
    } finally {
      await ring.close();
    }
  });

  it('groups lists the members of each process group', async () => {
    const ring = await aloneRing();
    const client = await connectRing({ socketPath: fixture.ringSocketPath });
    try {
      expect((await fixture.ask('groups')).stdout).toBe('No client has joined a process group.\n');
      const joined = await client.join('orders');
      for await (const event of joined.events) if (event.type === 'configuration' && event.members.length === 1) break;
      const { stdout } = await fixture.ask('groups');
      expect(stdout).toMatch(
        /^GROUP +NODE +CLIENT\norders +nyx-primary +\d+\n\nLOCAL CLIENT +SENT .*\n\d+ +0 +\d+ +free\n$/,
      );
    } finally {
      client.close();
      await ring.close();
    }
  });

  it('exits with 3 and names the socket if no process responds', async () => {
    const { code, stdout, stderr } = await fixture.ask('status');
    expect([code, stdout]).toEqual([3, '']);
    expect(timeless(stderr, fixture)).toContain(
      'Cannot reach the API at /fixture/api.sock: the socket does not exist.',
    );
    expect(await fixture.ask('quorum')).toMatchObject({ code: 3 });
  });
});

describe('status --watch', () => {
  it('prints one line per change with --json', async () => {
    await fixture.startApi();
    const watching = fixture.watch('status', '--watch', '--json');
    await expect.poll(watching.lineCount, { timeout: 20_000 }).toBeGreaterThanOrEqual(2);
    fixture.service.show({ settled: false });
    await expect.poll(() => (JSON.parse(watching.lastLine()) as StatusView).settled, { timeout: 20_000 }).toBe(false);
    expect(await watching.interrupt()).toBe(0);
  });

  it('falls back to the ring process while the manager is down, and switches back afterwards', async () => {
    const ring = await aloneRing();
    const api = await fixture.startApi();
    const state = () => (JSON.parse(watching.lastLine()) as StatusView).manager.state;
    const watching = fixture.watch('status', '--watch', '--json');
    try {
      await expect.poll(watching.lineCount, { timeout: 20_000 }).toBeGreaterThanOrEqual(1);
      await api.close();
      await expect.poll(state, { timeout: 20_000 }).toBe('down');
      await fixture.startApi();
      await expect.poll(state, { timeout: 20_000 }).toBe('dc');
      expect(await watching.interrupt()).toBe(0);
    } finally {
      await ring.close();
    }
  });
});
