/**
 * `pnpm bench scale [--nodes N] [--wide-area]` starts a whole cluster (16 nodes by default), cuts the power of the
 * node that runs the service, and boots that node again.
 *
 * The number of heartbeats grows with the square of the number of nodes, and here one machine handles them all at real-time
 * priority. `--wide-area` selects that timing profile, which sends fewer.
 *
 * Prints one JSON object. Exits with 1 if the service started before fencing, or if another node or its manager was lost.
 *
 * `pnpm bench scale --resources 10,100,500 [--only nyx]` instead measures two nodes with that many resources, first with
 * Nyx and then with Pacemaker, which needs root. It prints one JSON object for each, and exits with 1 if Nyx misses a target.
 */

import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { ClusterSession } from '../lab/cluster-session.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { NODES_MAX } from '../lab/topology.ts';
import { measureResources } from './many-resources.ts';

const BOOTSTRAP_DEADLINE_MS = 600_000;
const MANAGER_MAX_MIB = 400;

const { values } = parseArgs({
  options: {
    nodes: { type: 'string', default: String(NODES_MAX) },
    'wide-area': { type: 'boolean' },
    resources: { type: 'string' },
    only: { type: 'string' },
  },
});
const timing = values['wide-area'] ? 'wide-area' : 'default';
const nodes = Number(values.nodes);
if (!Number.isInteger(nodes) || nodes < 2 || nodes > NODES_MAX) {
  process.stderr.write(`--nodes must be a whole number from 2 to ${NODES_MAX}, not ${values.nodes}\n`);
  process.exit(2);
}

async function durationMsOf(work: Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work;
  return Math.round(performance.now() - startMs);
}

/** Prints the figures for one number of resources, and returns the targets that Nyx has missed. */
async function compareWith(resources: number, installed: string): Promise<readonly string[]> {
  const measure = async (product: 'nyx' | 'pacemaker') => {
    const figures = await measureResources(product, resources, installed);
    process.stdout.write(`${JSON.stringify({ product, resources, ...figures })}\n`);
    return figures;
  };
  const nyx = await measure('nyx');
  const pacemaker = values.only === 'nyx' ? null : await measure('pacemaker');
  const targets = {
    'no failed launch': nyx.failedLaunches === 0,
    'no manager restart': nyx.restartedManagers === 0,
    "a failover no slower than Pacemaker's": nyx.failoverMs <= (pacemaker?.failoverMs ?? Infinity),
    [`a manager under ${MANAGER_MAX_MIB} MiB`]: nyx.peakMiB < MANAGER_MAX_MIB,
    'the cause of the failover in the event log': nyx.isCauseInLog,
  };
  return Object.entries(targets).flatMap(([target, isMet]) => (isMet ? [] : `${target}, with ${resources} resources`));
}

if (values.resources !== undefined) {
  const counts = values.resources.split(',').map(Number);
  const mayRun = values.only === undefined ? process.getuid?.() === 0 : values.only === 'nyx';
  if (!mayRun || !counts.every((count) => Number.isInteger(count) && count > 0)) {
    process.stderr.write('Pass numbers, as in --resources 10,100,500. Run as root, or add --only nyx.\n');
    process.exit(2);
  }
  await requirePackages({ ask: false, peers: values.only === undefined });
  const installed = await layOutInstalled();
  // Each lab adds its own exit handlers.
  process.setMaxListeners(0);
  const missed: string[] = [];
  for (const count of counts) missed.push(...(await compareWith(count, installed)));
  for (const target of missed) process.stderr.write(`Missed the target: ${target}\n`);
  process.exit(missed.length === 0 ? 0 : 1);
}

await requirePackages({ ask: false });
const installed = await layOutInstalled();
const figures = await withOwnLab('scale', async (directory) => {
  const session = await ClusterSession.begin(directory, {
    nodes,
    timing,
    fencingTakesSeconds: 0,
    owned: true,
    installed,
  });
  const bootstrapMs = await durationMsOf(session.untilServing(BOOTSTRAP_DEADLINE_MS));
  const active = await session.activeNode();
  const { takeover, outage } = await session.measureTakeover(active);
  const rejoinMs = await durationMsOf(session.bringBack(active));
  const { events } = await session.lab.api(takeover.to).events(0);
  const falseAlarms = events
    .filter(({ kind, node }) => (kind === 'node-lost' || kind === 'fencing-succeeded') && node !== active)
    .map(({ message }) => message);
  await session.watch.end();
  return { nodes, timing, bootstrapMs, takeover, outage, rejoinMs, falseAlarms, load: loadavg()[0] };
});
process.stdout.write(`${JSON.stringify(figures)}\n`);
process.exit(figures.takeover.ok && figures.falseAlarms.length === 0 ? 0 : 1);
