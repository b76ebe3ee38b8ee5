/**
 * `pnpm bench:scale [--nodes N] [--wide-area]` starts a whole cluster (16 nodes by default), cuts the power of the
 * node that runs the service, and boots that node again.
 *
 * The number of heartbeats grows with the square of the number of nodes, and here one machine handles them all at real-time
 * priority. `--wide-area` selects that timing profile, which sends fewer.
 *
 * Prints one JSON object. Exits with 1 if the service started before fencing, or if another node or its manager was lost.
 */
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { ClusterSession } from '../lab/cluster-session.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { NODES_MAX } from '../lab/topology.ts';

const BOOTSTRAP_DEADLINE_MS = 600_000;

const { values } = parseArgs({
  options: { nodes: { type: 'string', default: String(NODES_MAX) }, 'wide-area': { type: 'boolean' } },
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
