/**
 * `pnpm bench cost [--resources N,...] [--seconds S] [--warm-up S] [--only nyx]` measures the overhead of an installed
 * Nyx on a node. For each number of resources, all on one node, it reports idle CPU and memory, and the CPU time of
 * `nyxctl status`.
 *
 * Corosync and Pacemaker run the same resources in a second lab, and are measured during the same idle seconds.
 *
 * Prints one JSON object per resource count. CPU times are roughly valid on a busy machine too.
 */

import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { ClusterSession, isServing } from '../lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { ACTIVE, configurationOf, dummiesOf, NODES } from './dummy-cluster.ts';
import { PACEMAKER_DEFAULT, pacemakerWith } from './pacemaker.ts';
import { type Daemon, outputOn, usageOf } from './process-usage.ts';

/** Poll rarely, because a status request with many resources adds load to the node being measured. */
const LOOK_EVERY_MS = 3_000;
const STATUS_CALLS = 10;

const { values } = parseArgs({
  options: {
    resources: { type: 'string', default: '1' },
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

async function idleOf(session: ClusterSession, daemon: Daemon) {
  await pause(1000 * Number(values['warm-up']));
  const before = await usageOf(session.lab, ACTIVE, daemon);
  await pause(1000 * Number(values.seconds));
  const { atMs, ownMs, memory } = await usageOf(session.lab, ACTIVE, daemon);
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
  const times = await outputOn(session.lab, ACTIVE, `TIMEFORMAT='%U %S'; { time ${calls}; } 2>&1`);
  const [user = 0, system = 0] = times.split(' ').map(Number);
  return Math.round((1000 * (user + system)) / STATUS_CALLS);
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
    const figures = { resources, idle, statusProcessorMs, load: loadavg()[0] };
    process.stdout.write(`${JSON.stringify(figures)}\n`);
  });
}
process.exit(0);
