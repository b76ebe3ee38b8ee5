/**
 * The rows of `pnpm bench faults` for a host that is sick but not dead, and for a fault that passes. Each row runs Nyx or
 * Pacemaker on new nodes. The rows without DRBD run the service of the README, with all programs on the nodes' system disks.
 */
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { AddressWatch } from '../lab/clients/address-watch.ts';
import { nodesConfiguration } from '../lab/cluster-files.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { buildSystemImage } from '../lab/controller/system-image.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import type { Lab } from '../lab/lab-client.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { primitive } from '../lab/pacemaker.ts';
import { requireCommand, runCommand } from '../lab/system-command.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../lab/topology.ts';
import { LabWitness } from '../lab/witness.ts';
import { runInGuests } from './guests.ts';
import { pacemakerWith } from './pacemaker.ts';
import { quoted } from './testbed.ts';

export const PRODUCTS = ['nyx', 'pacemaker'] as const;
type Product = (typeof PRODUCTS)[number];

export interface Recovery {
  /** The longest time without a page, or for which a write hung. It is only a lower bound unless `hasRecovered`. */
  readonly outageMs: number;
  readonly hasRecovered: boolean;
  /** The nodes that lost power, other than by the fault itself. */
  readonly fenced: readonly ('active' | 'idle')[];
  /** The safety check that failed, or `null`. */
  readonly violation: string | null;
}

/** How long a product gets to recover once it could. */
export const RECOVERY_MAX_MS = 150_000;
const STEADY_MS = 1_000;
const DEVICE_MS = 20;
const BACKEND_HANGS_MS = 70_000;
/** Any fencing or reset that a leak causes has happened this long after its end. */
const AFTER_LEAK_MS = 12_000;
const SMALL_HOST = { memoryBytes: 512 * 2 ** 20, readsPerSecond: 150, readBytesPerSecond: 100e6 };
/** Grows by 10 MiB a second. Gives up at twice the host's memory, in case the limit does not apply. */
const LEAK = `echo 1000 >/proc/self/oom_score_adj
exec perl -e 'for (1 .. 1024) { push @held, "x" x 2 ** 20 . $_; select undef, undef, undef, 0.1 }'`;

const ADDRESS = { ip: SERVICE_ADDRESS, cidr_netmask: '24' };
const PAGE = { configfile: '/etc/nyx-lab/nginx.conf', status10url: 'http://127.0.0.1/', status10regex: '.' };
const NODES = { nodes: 2, fencingTakesSeconds: 0 };

const NYX_CONFIGURATION = `${nodesConfiguration(NODES)}resources:
  site:
    clients: http://${SERVICE_ADDRESS}/
    group:
      address: { agent: ocf:heartbeat:IPaddr2, parameters: ${JSON.stringify(ADDRESS)} }
      page:
        agent: ocf:heartbeat:nginx
        parameters: ${JSON.stringify(PAGE)}
        operations: { monitor: { interval: 10s, timeout: 10s, check-level: 10 } }
`;

const PACEMAKER = pacemakerWith('pacemaker', {
  group: [
    primitive('address', 'IPaddr2', '10s', ADDRESS, { timeout: '20s' }),
    primitive('page', 'nginx', '10s', PAGE, { timeout: '10s', checkLevel: 10 }),
  ],
});

async function must(lab: Lab, machine: string, script: string, input = ''): Promise<void> {
  const { status, stderr } = await lab.exec(machine, ['sh', '-ec', script], input);
  if (status !== 0) throw new Error(`${script} failed on ${machine}: ${stderr}`);
}

interface LabFault {
  /** Whether Nyx has a witness and watchdogs. Pacemaker never has SBD. */
  readonly hasWitness?: boolean;
  readonly isProxy?: boolean;
  /** Whether fencing a node is a correct reaction. */
  readonly mayFence: boolean;
  /** Resolves once the service could recover. */
  strike(lab: Lab, active: string): Promise<unknown>;
}

const LAB_FAULTS: Readonly<Record<string, LabFault>> = {
  'failed-system-disk': { mayFence: true, strike: (lab, active) => lab.setDisk(active, 'failed') },
  'hung-backend': {
    isProxy: true,
    mayFence: false,
    async strike(lab) {
      await must(lab, CLIENT_NAME, 'kill -STOP $(pgrep -P "$(cat /run/nginx.pid)")');
      await pause(BACKEND_HANGS_MS);
      await must(lab, CLIENT_NAME, 'kill -CONT $(pgrep -P "$(cat /run/nginx.pid)")');
    },
  },
  'memory-leak': {
    hasWitness: true,
    mayFence: false,
    async strike(lab, active) {
      await lab.request({ command: 'limit', node: active, ...SMALL_HOST });
      const { status } = await lab.exec(active, ['sh', '-c', LEAK]);
      if (status !== 137) throw new Error(`the leaking program was not killed, but exited with status ${status}`);
      await pause(AFTER_LEAK_MS);
    },
  },
};

/** The rows with DRBD, which `test/machines/full-disk-benchmark.ts` runs. */
export const GUEST_FAULTS = ['full-disk-failover', 'full-disk-replication'] as const;
export const SICK_HOST_FAULTS: readonly string[] = [...Object.keys(LAB_FAULTS), ...GUEST_FAULTS];

/** Gives nginx a page on the system disk, or a backend on the client machine. */
async function prepareSite({ lab, nodes }: ClusterSession, { isProxy }: LabFault): Promise<void> {
  const backend = `events {} http { access_log off; server { listen 8000; return 200 "${nodes.join(' ')}"; } }`;
  if (isProxy)
    await must(lab, CLIENT_NAME, 'cat >/run/backend.conf; nginx -c /run/backend.conf -e /run/backend.log', backend);
  const site = isProxy ? `location / { proxy_pass http://${CLIENT_NAME}:8000; }` : 'root /srv/nyx-lab/page;';
  const atBoot = `sed -i 's|root /srv/nyx;|${site}|' ${PAGE.configfile}`;
  for (const node of nodes) await must(lab, node, 'cat >/srv/at-boot; sh /srv/at-boot', atBoot);
}

async function startService({ lab, nodes }: ClusterSession, command: readonly string[]): Promise<void> {
  const script = `exec ${command.map(quoted).join(' ')}\n`;
  await Promise.all(
    nodes.map((node) => must(lab, node, 'cat >/srv/new; sync -f /srv; mv /srv/new /srv/service', script)),
  );
}

async function startNyx(session: ClusterSession, { hasWitness }: LabFault): Promise<void> {
  const { lab, nodes } = session;
  if (hasWitness) {
    const witness = await LabWitness.begin(lab);
    for (const node of nodes) {
      await must(lab, node, 'umask 077; cat >/etc/nyx/secrets/witness', witness.server.credentials);
      await must(lab, node, 'cat >>/etc/nyx/nyx.yaml', witness.section({ watchdog: {} }));
    }
  }
  // As under systemd, the daemons log to a stream and not to their disk.
  await startService(session, ['env', 'JOURNAL_STREAM=0:0', 'nyxd']);
  await session.untilServing();
  await session.untilStatus(
    'a node that could take over',
    DEADLINE_MS,
    ({ takeoverGaps, witness }) => takeoverGaps?.length === 0 && (!hasWitness || witness?.state === 'ready'),
  );
}

/**
 * Corosync locks its memory only after it has raised RLIMIT_MEMLOCK. Root in a container may not raise the limit, although
 * it may exceed it. The comparison would be unfair there, so the call is made to succeed.
 */
async function letCorosyncLockMemory({ lab, nodes }: ClusterSession): Promise<void> {
  if ((await runCommand('prlimit', ['--memlock=unlimited', 'true'])).status === 0) return;
  const shared = lab.directory.sharedDirectory;
  const source = ['setrlimit', 'setrlimit64'].map((name) => `int ${name}(void) { return 0; }`).join('\n');
  await requireCommand('cc', ['-shared', '-fPIC', '-x', 'c', '-o', join(shared, 'any-limit.so'), '-'], source);
  const launcher = '#!/bin/sh\nLD_PRELOAD=/run/nyx-lab/shared/any-limit.so exec /usr/sbin/corosync "$@"\n';
  for (const node of nodes) await must(lab, node, 'cd /usr/local/sbin; cat >corosync; chmod +x corosync', launcher);
}

async function startPacemaker(session: ClusterSession): Promise<void> {
  await letCorosyncLockMemory(session);
  await startService(session, PACEMAKER.service);
  await PACEMAKER.settle(session);
}

async function observe(session: ClusterSession, fault: LabFault): Promise<Recovery> {
  const { lab, watch } = session;
  await watch.untilSteady(STEADY_MS, DEADLINE_MS);
  const active = watch.pages.at(-1)?.node ?? '';
  const addresses = await AddressWatch.begin(session);
  const atMs = Date.now();
  await fault.strike(lab, active);
  const struckMs = Date.now();
  const hasRecovered = await waitFor('a page', RECOVERY_MAX_MS, () => watch.firstPage(null, struckMs + STEADY_MS))
    .then(() => watch.untilSteady(STEADY_MS, DEADLINE_MS))
    .then(
      () => true,
      () => false,
    );
  return {
    outageMs: watch.outage(atMs, Date.now()).httpOutageMs,
    hasRecovered,
    fenced: (await lab.status()).machines
      .filter(({ offAtMs }) => offAtMs !== null)
      .map(({ name }) => (name === active ? 'active' : 'idle')),
    violation: (await addresses.overlaps()).length === 0 ? null : 'both nodes had the service address',
  };
}

let image: Promise<string> | undefined;

async function measureInLab(directory: LabDirectory, product: Product, fault: LabFault): Promise<Recovery> {
  image ??= buildSystemImage();
  const session = await ClusterSession.begin(directory, {
    ...NODES,
    owned: true,
    configuration: NYX_CONFIGURATION,
    systemDisks: { image: await image, hasLimits: true },
    service: `sh -c 'until [ -e /srv/service ]; do sleep 0.2; done; exec sh /srv/service'`,
  });
  try {
    await session.lab.request({ command: 'power-answers', afterMs: DEVICE_MS });
    await prepareSite(session, fault);
    await (product === 'nyx' ? startNyx(session, fault) : startPacemaker(session));
    return await observe(session, fault);
  } finally {
    await session.end();
  }
}

async function measureInGuests(product: Product, name: string): Promise<Recovery> {
  const results: Recovery[] = [];
  const say = (line: string) => process.stderr.write(`${line}\n`);
  await runInGuests<Recovery>('full-disk-benchmark.ts', [product, name], (result) => results.push(result), say);
  if (!results[0]) throw new Error(`the guests reported no result for ${name}`);
  return results[0];
}

/** Runs and prints one row. Returns false if Nyx was unsafe, did not recover or fenced without need. Pacemaker is not judged. */
export async function measureSickHost(directory: LabDirectory, name: string, product: Product): Promise<boolean> {
  const fault = LAB_FAULTS[name];
  const { outageMs, hasRecovered, fenced, violation } = await (fault
    ? measureInLab(directory, product, fault)
    : measureInGuests(product, name));
  const problems = [
    ...(violation === null ? [] : [violation]),
    ...(hasRecovered ? [] : ['did not recover']),
    ...(fenced.length > 0 && !fault?.mayFence ? ['fenced without need'] : []),
  ];
  const columns = [
    name.padEnd(22),
    product.padEnd(9),
    `${`${hasRecovered ? '' : '>'}${outageMs}`.padStart(7)} ms outage`,
    `fenced: ${fenced.join(' and ') || 'no node'}`.padEnd(16),
    `load ${loadavg()[0]?.toFixed(1)}`,
    problems.join('; ') || 'recovered, safe',
  ];
  process.stdout.write(`${columns.join('  ')}\n`);
  return product !== 'nyx' || problems.length === 0;
}
