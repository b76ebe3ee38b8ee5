/**
 * `pnpm bench:cost [--resources N,...] [--seconds S] [--warm-up S] [--only nyx]` measures the overhead of an installed
 * Nyx on a node. For each number of resources, all on one node, it reports idle CPU and memory, the CPU time of
 * `nyxctl status`, and how long the other node takes to start all resources after a power failure.
 *
 * Corosync and Pacemaker run the same resources in a second lab, and are measured during the same idle seconds.
 *
 * Prints one JSON object per resource count. CPU times are roughly valid on a busy machine too; failover times need an
 * idle machine.
 */
import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { nodesConfiguration } from '../lab/cluster-files.ts';
import { ClusterSession, isServing } from '../lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { PACEMAKER_DEFAULT, pacemakerWith } from './pacemaker.ts';

const [ACTIVE, STANDBY] = ['nyx-primary', 'nyx-secondary'];
const NODES = { nodes: 2, fencingTakesSeconds: 0 };
/** Poll rarely, because a status request with many resources adds load to the node being measured. */
const LOOK_EVERY_MS = 3_000;
const STATUS_CALLS = 10;
/** The unit of the times in `/proc/PID/stat`. */
const TICK_MS = 10;

/** The `pgrep` arguments that select the processes of each daemon. */
const PROCESSES = {
  ring: "-of 'nyxd[.]js'",
  listener: "-of 'nyx-listener[.]js'",
  manager: "-of 'nyx-manager[.]js'",
  corosync: '-x corosync',
  pacemaker: '^pacemaker',
};
type Daemon = keyof typeof PROCESSES;

const { values } = parseArgs({
  options: {
    resources: { type: 'string', default: '1,100' },
    seconds: { type: 'string', default: '60' },
    // Time for the daemons to warm up the JIT compiler and release the memory they used at startup.
    'warm-up': { type: 'string', default: '45' },
    only: { type: 'string' },
  },
});
const isCompared = values.only !== 'nyx';
if (isCompared && (values.only !== undefined || process.getuid?.() !== 0)) {
  process.stderr.write('Pass --only nyx, or run as root without --only to measure Corosync and Pacemaker too.\n');
  process.exit(2);
}

const dummiesOf = (count: number) => Array.from({ length: count }, (_, index) => `dummy-${index + 1}`);

function configurationOf(count: number): string {
  const names = dummiesOf(count);
  return [
    `${nodesConfiguration(NODES)}resources:`,
    ...names.map((name) => `  ${name}: { agent: ocf:heartbeat:Dummy, operations: { monitor: { interval: 60s } } }`),
    'constraints:',
    ...names.map((name) => `  - { locate: ${name}, prefer: ${ACTIVE}, score: 1000 }`),
    '',
  ].join('\n');
}

async function outputOn({ lab }: ClusterSession, node: string, script: string): Promise<string> {
  const { status, stdout, stderr } = await lab.exec(node, ['bash', '-ec', script]);
  if (status !== 0) throw new Error(`${script} failed on ${node}: ${stderr}`);
  return stdout;
}

/** Returns a daemon's memory use, and the CPU time used so far by the daemon and by its exited children. */
async function usageOf(session: ClusterSession, node: string, daemon: Daemon) {
  const script = `pids=$(pgrep ${PROCESSES[daemon]}); for pid in $pids; do cat /proc/$pid/{stat,smaps_rollup}; done`;
  const text = await outputOn(session, node, script);
  const processes = [...text.matchAll(/^\d+ \(.*\) (.*)/gm)].map(([, fields = '']) => fields.split(' '));
  const msAt = (index: number): number =>
    TICK_MS * processes.reduce((sum, fields) => sum + Number(fields[index]) + Number(fields[index + 1]), 0);
  const mibOf = (name: string): number =>
    Math.round(
      [...text.matchAll(new RegExp(`^${name}: +(\\d+)`, 'gm'))].reduce((sum, [, kib]) => sum + Number(kib), 0) / 1024,
    );
  const ownMiB = mibOf('Anonymous');
  return {
    atMs: performance.now(),
    ownMs: msAt(11),
    childrenMs: msAt(13),
    // `filesMiB` counts a shared page once for each of Pacemaker's processes that maps it.
    memory: { pssMiB: mibOf('Pss'), ownMiB, filesMiB: mibOf('Rss') - ownMiB },
  };
}

async function idleOf(session: ClusterSession, daemon: Daemon) {
  await pause(1000 * Number(values['warm-up']));
  const before = await usageOf(session, ACTIVE, daemon);
  await pause(1000 * Number(values.seconds));
  const { atMs, ownMs, memory } = await usageOf(session, ACTIVE, daemon);
  return { percentOfCore: Math.round((10_000 * (ownMs - before.ownMs)) / (atMs - before.atMs)) / 100, ...memory };
}

async function idleOfNyx(session: ClusterSession) {
  const [ring, manager, listener] = await Promise.all([
    idleOf(session, 'ring'),
    idleOf(session, 'manager'),
    idleOf(session, 'listener'),
  ]);
  return { ring, manager, listener };
}

const idleBesidePacemaker = (nyx: ClusterSession, count: number) =>
  withOwnLab('cost-pacemaker', async (directory) => {
    const { service, settle } = pacemakerWith(PACEMAKER_DEFAULT, { dummies: dummiesOf(count) });
    const session = await ClusterSession.begin(directory, { ...NODES, owned: true, service: 'sleep infinity' });
    await session.watch.end();
    const detached = ['sh', '-c', 'setsid "$@" >/dev/null 2>&1 </dev/null &', 'sh', ...service];
    await Promise.all(session.nodes.map((node) => session.lab.exec(node, detached)));
    await settle(session);
    const [own, corosync, pacemaker] = await Promise.all([
      idleOfNyx(nyx),
      idleOf(session, 'corosync'),
      idleOf(session, 'pacemaker'),
    ]);
    return { ...own, corosync, pacemaker };
  });

async function processorMsOf(session: ClusterSession, command: string): Promise<number> {
  const calls = `for _ in {1..${STATUS_CALLS}}; do ${command} >/dev/null; done`;
  const times = await outputOn(session, ACTIVE, `TIMEFORMAT='%U %S'; { time ${calls}; } 2>&1`);
  const [user = 0, system = 0] = times.split(' ').map(Number);
  return Math.round((1000 * (user + system)) / STATUS_CALLS);
}

async function takeoverOf(session: ClusterSession, count: number) {
  const api = session.lab.api(STANDBY);
  const { lastEvent } = await api.status();
  const before = await usageOf(session, STANDBY, 'manager');
  const { atMs } = await session.lab.kill(ACTIVE);
  const look = async () => {
    const { events } = await api.events(lastEvent);
    const starts = events.filter(({ kind, data }) => kind === 'operation-finished' && data.operation === 'start');
    return starts.length === count && events.some(({ kind }) => kind === 'settled') && events;
  };
  const events = await waitFor('all resources to start', DEADLINE_MS, look, () => '', LOOK_EVERY_MS);
  const after = await usageOf(session, STANDBY, 'manager');
  const timesMs = events.filter(({ data }) => data.operation === 'start').map(({ at }) => Date.parse(at) - atMs);
  return {
    firstStartMs: Math.min(...timesMs),
    allStartedMs: Math.max(...timesMs),
    // Both CPU times include the first monitor operation of each resource.
    managerProcessorMs: after.ownMs - before.ownMs,
    agentsProcessorMs: after.childrenMs - before.childrenMs,
  };
}

await requirePackages({ ask: false, peers: isCompared });
const installed = await layOutInstalled();
for (const resources of values.resources.split(',').map(Number)) {
  await withOwnLab('cost', async (directory) => {
    const configuration = configurationOf(resources);
    const session = await ClusterSession.begin(directory, { ...NODES, owned: true, installed, configuration });
    await session.watch.end();
    const look = async () => (await session.statuses()).some(isServing);
    await waitFor('the cluster to run all resources', DEADLINE_MS, look, () => '', LOOK_EVERY_MS);
    const idle = await (isCompared ? idleBesidePacemaker(session, resources) : idleOfNyx(session));
    const statusProcessorMs = {
      text: await processorMsOf(session, 'nyxctl status'),
      json: await processorMsOf(session, 'nyxctl status --json'),
    };
    const takeover = await takeoverOf(session, resources);
    const figures = { resources, idle, statusProcessorMs, takeover, load: loadavg()[0] };
    process.stdout.write(`${JSON.stringify(figures)}\n`);
  });
}
process.exit(0);
