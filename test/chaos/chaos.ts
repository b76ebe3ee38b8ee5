/**
 * Injects random faults into a cluster of containers, and checks the cluster from outside after each fault.
 *
 * Usage: `pnpm e2e chaos [--faults N] [--nodes 2,3,5] [--seed N] [--keep]`
 *
 * Needs root and the packages that `pnpm lab packages --install --software` installs. The service must never run on two
 * nodes. After each fault, the service and all nodes must recover with no operator action other than powering nodes on.
 * On a violation, prints the directory with the nodes' logs and exits with status 1. `--keep` leaves the containers
 * running.
 */

import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { SeededNumbers } from '../../tools/lab/seeded-numbers.ts';
import { createFailureDirectory } from '../failure-logs.ts';
import { currentPackage } from '../namespaces/support/nyx-package.ts';
import { ContainerCluster } from './container-cluster.ts';
import { baseImage, DIRECTORY, startEngine } from './engine.ts';
import { drawFault } from './faults.ts';
import { OutsideWatch } from './watch.ts';

/** The time allowed for recovery. It is long because the host may be busy, and a fenced node has to boot first. */
const RECOVERY_DEADLINE_MS = 180_000;
const POLL_MS = 1000;

const { values } = parseArgs({
  options: {
    faults: { type: 'string', default: '200' },
    nodes: { type: 'string', default: '2,3,5' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    keep: { type: 'boolean', default: false },
  },
});

interface Outcome {
  readonly nodes: number;
  readonly faults: number;
  /** The outage durations, by kind of fault. */
  readonly outagesMs: Readonly<Record<string, readonly number[]>>;
  readonly violations: readonly string[];
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** Returns the reason why the cluster is not healthy yet, or `null` if it is healthy. */
async function healthProblem(cluster: ContainerCluster): Promise<string | null> {
  if ((await cluster.page()) === null) return 'no node serves the page';
  const status = await cluster.status();
  if (status === null) return 'no node returns the status';
  const away = status.nodes.filter(({ state }) => state !== 'online').map(({ name, state }) => `${name} is ${state}`);
  return away.length > 0 ? away.join(', ') : status.settled ? null : 'the cluster has not settled';
}

/**
 * Waits until the cluster is healthy, and powers on any node that is off. Returns `null`, or the remaining problem on
 * timeout.
 */
async function untilHealthy(cluster: ContainerCluster): Promise<string | null> {
  for (const startedMs = performance.now(); ; await pause(POLL_MS)) {
    // Docker rejects a request to start a running container, so errors are ignored.
    await Promise.all(
      cluster.nodes.map((name) =>
        cluster
          .container(name)
          .start()
          .catch(() => {}),
      ),
    );
    const missing = await healthProblem(cluster);
    if (missing === null || performance.now() - startedMs > RECOVERY_DEADLINE_MS) return missing;
  }
}

async function run(nodeCount: number, faultCount: number, seed: number): Promise<Outcome> {
  const random = new SeededNumbers(seed * 10 + nodeCount);
  const cluster = await ContainerCluster.begin(nodeCount, join(DIRECTORY, 'cluster'));
  const outagesMs: Record<string, number[]> = {};
  const violations: string[] = [];
  const atFirst = await untilHealthy(cluster);
  if (atFirst !== null) violations.push(`the cluster did not start: ${atFirst}`);
  const watch = new OutsideWatch(cluster);
  for (let count = 1; count <= faultCount && violations.length === 0; count += 1) {
    const fault = drawFault(random, cluster);
    watch.outageMs();
    await fault.inject();
    await pause(fault.forMs);
    await fault.undo();
    const missing = await untilHealthy(cluster);
    const outageMs = watch.outageMs();
    say(`${String(count).padStart(4)}  ${fault.words}: ${(outageMs / 1000).toFixed(1)} s of downtime`);
    outagesMs[fault.kind] = [...(outagesMs[fault.kind] ?? []), outageMs];
    if (missing !== null) violations.push(`the cluster did not recover after "${fault.words}": ${missing}`);
    violations.push(...watch.violations.splice(0));
  }
  await watch.end();
  if (violations.length > 0) await cluster.describe(createFailureDirectory(`chaos, ${nodeCount} nodes, seed ${seed}`));
  for (const violation of violations) say(`VIOLATION ${violation} (${nodeCount} nodes, seed ${seed})`);
  if (violations.length === 0 || !values.keep) await cluster.remove();
  return { nodes: nodeCount, faults: Object.values(outagesMs).flat().length, outagesMs, violations };
}

const median = (figures: readonly number[]): number =>
  figures.toSorted((one, other) => one - other)[figures.length >> 1] ?? 0;

function table({ nodes, faults, outagesMs }: Outcome): void {
  say(`${nodes} nodes, ${faults} faults. Downtime in seconds, median and maximum:`);
  for (const [kind, figures] of Object.entries(outagesMs)) {
    const [middle, longest] = [median(figures), Math.max(...figures)].map((ms) => (ms / 1000).toFixed(1).padStart(6));
    say(`  ${kind.padEnd(16)} ${String(figures.length).padStart(4)} times ${middle} ${longest}`);
  }
}

// The testcontainers reaper is not needed: each run first removes any containers that a crashed run left behind.
process.env.TESTCONTAINERS_RYUK_DISABLED = 'true';
const endEngine = await startEngine(DIRECTORY, values.keep);
const outcomes: Outcome[] = [];
try {
  await ContainerCluster.build(baseImage(), currentPackage());
  const counts = values.nodes.split(',').map(Number);
  for (const nodes of counts) {
    const outcome = await run(nodes, Math.ceil(Number(values.faults) / counts.length), Number(values.seed));
    outcomes.push(outcome);
    if (outcome.violations.length > 0 && values.keep) break;
  }
} finally {
  if (!values.keep) await endEngine();
}
for (const outcome of outcomes) table(outcome);
const violationCount = outcomes.flatMap(({ violations }) => violations).length;
say(`${violationCount} violations, seed ${values.seed}`);
process.exit(violationCount === 0 ? 0 : 1);
