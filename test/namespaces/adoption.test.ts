import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { Share } from '../documentation/shares.ts';
import { beginCluster, DEADLINE_MS, outputOf } from './bed.ts';
import { beginPacemaker, canRunPacemaker, endPacemaker } from './pacemaker-bed.ts';

/**
 * A client that requests the page every 20 ms on a new connection until its stdin closes. It then waits for all
 * responses and prints the failed requests.
 */
const ASKING = `
import { get } from 'node:http';
let asked = 0;
let answered = 0;
const missed = [];
const asking = setInterval(() => {
  asked += 1;
  const miss = (why) => missed.push(String(why));
  get({ host: process.argv.at(-1), agent: false, timeout: 20000 }, (answer) => {
    answer.resume().on('end', () => (answer.statusCode === 200 ? (answered += 1) : miss(answer.statusCode)));
  }).on('error', miss).on('timeout', function () { this.destroy(new Error('no answer in time')); });
}, 20);
process.stdin.resume().on('end', () => {
  clearInterval(asking);
  setInterval(() => {
    if (answered + missed.length < asked) return;
    console.log(JSON.stringify({ asked, missed }));
    process.exit();
  }, 20);
});
`;

/** Starts nyxd only after the test has written the imported configuration. */
const SERVICE = `sh -c 'until [ -e /etc/nyx/begin ]; do sleep 0.1; done; exec nyxd'`;

/** A command timeout that is long enough for a slow machine. */
const LONG_TIMEOUT = ['--timeout', `${3 * DEADLINE_MS}ms`];

const pages = new Share('adoption');

describe.skipIf(!canRunPacemaker)('a Pacemaker cluster that migrates to Nyx', () => {
  const parent = mkdtempSync(join(tmpdir(), 'nyx-adoption-test-'));
  let session: ClusterSession;
  const on = (node: string, ...command: readonly string[]): Promise<string> => outputOf(session, node, ...command);
  const type = (node: string, line: string, ...more: readonly string[]): Promise<string> =>
    on(node, 'sh', '-c', ['cd /etc/nyx &&', pages.take(line), ...more].join(' '));

  beforeAll(async () => {
    session = await beginCluster(parent, { service: SERVICE });
    await beginPacemaker(session.lab, session.nodes);
    await waitFor('a page from Pacemaker', DEADLINE_MS, () => session.watch.firstPage(null, 0));
    await on('nyx-primary', 'crm_resource', '--wait');
    await type('nyx-primary', 'nyxctl import --beside');
    const diskOf = (node: string) => join(session.lab.directory.diskOf(node), 'etc-nyx');
    for (const node of session.nodes) {
      copyFileSync(join(diskOf('nyx-primary'), 'nyx-import', 'nyx.yaml'), join(diskOf(node), 'nyx.yaml'));
      await on(node, 'touch', '/etc/nyx/begin');
    }
    await session.untilServing(3 * DEADLINE_MS);
  });
  afterAll(async () => {
    await session?.end();
    rmSync(parent, { recursive: true, force: true });
  });

  it('imports the same configuration from the live cluster and from its files', async () => {
    const imported = (): Promise<string> =>
      on('nyx-secondary', 'sh', '-c', "cd /etc/nyx && grep -v '^#' nyx-import/nyx.yaml && rm -r nyx-import");
    await type('nyx-secondary', 'nyxctl import');
    const live = await imported();
    expect(live).toContain('ocf:heartbeat:nginx');
    await on(
      'nyx-secondary',
      'sh',
      '-c',
      'cd /etc/nyx && cibadmin --query >cib.xml && cp /etc/corosync/corosync.conf .',
    );
    await type('nyx-secondary', 'nyxctl import cib.xml --corosync corosync.conf');
    expect(await imported()).toBe(live);
  });

  it('stays with Pacemaker while Pacemaker runs a resource that Nyx does not know', async () => {
    const resource = '<primitive id="unknown" class="ocf" provider="pacemaker" type="Dummy"/>';
    await on('nyx-primary', 'cibadmin', '--create', '--scope', 'resources', '--xml-text', resource);
    await on('nyx-primary', 'crm_resource', '--wait');
    const { status, stderr } = await session.nyxctl('nyx-primary', 'adopt', ...LONG_TIMEOUT);
    expect(stderr).toContain('Pacemaker runs unknown on');
    expect(status).toBe(4);
    const maintenance = ['--name', 'maintenance-mode', '--query', '--quiet', '--default', 'false'];
    expect(await on('nyx-primary', 'crm_attribute', ...maintenance)).toBe('false');
    expect((await session.status())?.resources.map(({ managed }) => managed)).toEqual([false, false, false]);
    await on('nyx-primary', 'cibadmin', '--delete', '--scope', 'resources', '--xml-text', resource);
    await on('nyx-primary', 'crm_resource', '--wait');
  });

  it('stays with Pacemaker while something blocks the import', async () => {
    const option = ['crm_attribute', '--name', 'shutdown-lock'];
    await on('nyx-primary', ...option, '--update', 'true');
    const { status, stderr } = await session.nyxctl('nyx-primary', 'adopt', ...LONG_TIMEOUT);
    expect([status, stderr]).toEqual([4, expect.stringContaining('The import is blocked by option shutdown-lock')]);
    await on('nyx-primary', ...option, '--delete');
    await on('nyx-primary', 'crm_resource', '--wait');
  });

  it('answers every request during the handover, the rollback and a second handover', async () => {
    const program = [process.execPath, '--input-type=module', '--eval', ASKING, '--', SERVICE_ADDRESS];
    const client = await session.lab.spawnIn(CLIENT_NAME, program, { stdio: ['pipe', 'pipe', 'inherit'] });
    const told = new Promise<string>((resolve) => client.stdout?.once('data', (data) => resolve(String(data))));
    await type('nyx-primary', 'nyxctl adopt', ...LONG_TIMEOUT);
    expect((await session.status())?.resources.map(({ managed }) => managed)).toEqual([true, true, true]);
    await type('nyx-secondary', 'nyxctl adopt --undo', ...LONG_TIMEOUT);
    expect((await session.status())?.resources.map(({ managed }) => managed)).toEqual([false, false, false]);
    await type('nyx-secondary', 'nyxctl adopt', ...LONG_TIMEOUT);
    for (const node of session.nodes) await type(node, 'nyxctl config show > /etc/nyx/nyx.yaml');
    await endPacemaker(session.lab, session.nodes);
    await session.untilServing();
    client.stdin?.end();
    const { asked, missed } = JSON.parse(await told) as { asked: number; missed: readonly string[] };
    expect(missed).toEqual([]);
    expect(asked).toBeGreaterThan(0);
    await session.untilStatus('configuration files that match the current configuration', DEADLINE_MS, ({ verdict }) =>
      verdict.problems.every(({ code }) => code !== 'NYX_CLUSTER_FILE_DIFFERS'),
    );
  });

  it('has run every documented command line assigned to this test', () => {
    expect(pages.left).toEqual([]);
  });
});
