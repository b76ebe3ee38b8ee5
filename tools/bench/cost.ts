/**
 * `pnpm bench:cost [--resources N,...] [--seconds S]` measures the overhead of an installed Nyx on a node. For each
 * number of resources, all on one node, it reports idle CPU and memory, the CPU time of `nyxctl status`, and how long
 * the other node takes to start all resources after a power failure.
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

const [ACTIVE, STANDBY] = ['nyx-primary', 'nyx-secondary'];
const NODES = { nodes: 2, fencingTakesSeconds: 0 };
/** Time for the daemons to warm up the JIT compiler and release the memory they used at startup. */
const CALM_MS = 45_000;
/** Poll rarely, because a status request with many resources adds load to the node being measured. */
const LOOK_EVERY_MS = 3_000;
const STATUS_CALLS = 10;
/** The unit of the times in `/proc/PID/stat`. */
const TICK_MS = 10;

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '1,100' }, seconds: { type: 'string', default: '60' } },
});

function configurationOf(count: number): string {
  const names = Array.from({ length: count }, (_, index) => `dummy-${index + 1}`);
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
async function usageOf(session: ClusterSession, node: string, program: 'nyxd' | 'nyx-manager') {
  const text = await outputOn(session, node, `cd /proc/$(pgrep -of '${program}[.]js'); cat stat smaps_rollup`);
  const fields = text.slice(text.indexOf(') ') + 2).split(' ');
  const msAt = (index: number): number => TICK_MS * (Number(fields[index]) + Number(fields[index + 1]));
  const mibOf = (name: string): number =>
    Math.round(Number(new RegExp(`^${name}: +(\\d+)`, 'm').exec(text)?.[1]) / 1024);
  const ownMiB = mibOf('Anonymous');
  return {
    atMs: performance.now(),
    ownMs: msAt(11),
    childrenMs: msAt(13),
    memory: { pssMiB: mibOf('Pss'), ownMiB, filesMiB: mibOf('Rss') - ownMiB },
  };
}

async function idleOf(session: ClusterSession, program: 'nyxd' | 'nyx-manager') {
  const before = await usageOf(session, ACTIVE, program);
  await pause(1000 * Number(values.seconds));
  const { atMs, ownMs, memory } = await usageOf(session, ACTIVE, program);
  return { percentOfCore: Math.round((1000 * (ownMs - before.ownMs)) / (atMs - before.atMs)) / 10, ...memory };
}

async function processorMsOf(session: ClusterSession, command: string): Promise<number> {
  const calls = `for _ in {1..${STATUS_CALLS}}; do ${command} >/dev/null; done`;
  const times = await outputOn(session, ACTIVE, `TIMEFORMAT='%U %S'; { time ${calls}; } 2>&1`);
  const [user = 0, system = 0] = times.split(' ').map(Number);
  return Math.round((1000 * (user + system)) / STATUS_CALLS);
}

async function takeoverOf(session: ClusterSession, count: number) {
  const api = session.lab.api(STANDBY);
  const { lastEvent } = await api.status();
  const before = await usageOf(session, STANDBY, 'nyx-manager');
  const { atMs } = await session.lab.kill(ACTIVE);
  const look = async () => {
    const { events } = await api.events(lastEvent);
    const starts = events.filter(({ kind, data }) => kind === 'operation-finished' && data.operation === 'start');
    return starts.length === count && events.some(({ kind }) => kind === 'settled') && events;
  };
  const events = await waitFor('all resources to start', DEADLINE_MS, look, () => '', LOOK_EVERY_MS);
  const after = await usageOf(session, STANDBY, 'nyx-manager');
  const timesMs = events.filter(({ data }) => data.operation === 'start').map(({ at }) => Date.parse(at) - atMs);
  return {
    firstStartMs: Math.min(...timesMs),
    allStartedMs: Math.max(...timesMs),
    // Both CPU times include the first monitor operation of each resource.
    managerProcessorMs: after.ownMs - before.ownMs,
    agentsProcessorMs: after.childrenMs - before.childrenMs,
  };
}

await requirePackages({ ask: false });
const installed = await layOutInstalled();
for (const resources of values.resources.split(',').map(Number)) {
  await withOwnLab('cost', async (directory) => {
    const configuration = configurationOf(resources);
    const session = await ClusterSession.begin(directory, { ...NODES, owned: true, installed, configuration });
    await session.watch.end();
    const look = async () => (await session.statuses()).some(isServing);
    await waitFor('the cluster to run all resources', DEADLINE_MS, look, () => '', LOOK_EVERY_MS);
    await pause(CALM_MS);
    const [ring, manager] = await Promise.all([idleOf(session, 'nyxd'), idleOf(session, 'nyx-manager')]);
    const statusProcessorMs = {
      text: await processorMsOf(session, 'nyxctl status'),
      json: await processorMsOf(session, 'nyxctl status --json'),
    };
    const takeover = await takeoverOf(session, resources);
    const figures = { resources, idle: { ring, manager }, statusProcessorMs, takeover, load: loadavg()[0] };
    process.stdout.write(`${JSON.stringify(figures)}\n`);
  });
}
process.exit(0);
