/**
 * Times the scheduler on one CIB and prints one line of JSON. Runs as a separate process so that its memory use can be
 * measured.
 *
 * Usage: `node packages/scheduler/tools/bench/measure-plan.ts FILE`.
 *
 * A run reads, parses and schedules the file; process startup is excluded. `firstMs` is the first run, before JIT
 * compilation. `ms` is the median of the later runs, which is what a long-running daemon sees. `rssMiB` is the peak
 * resident set size at the end of the first run.
 */
import { readFileSync } from 'node:fs';
import { readCib } from '../../src/cib/read-cib.ts';
import { schedule } from '../../src/schedule.ts';

const RUNS_MIN = 3;
const RUNS_MAX = 1000;
const MEASURED_MS = 1000;

const file = process.argv[2];
if (file === undefined) {
  console.error('usage: measure-plan.ts FILE');
  process.exit(64);
}

const nowMs = Date.UTC(2026, 0, 1);

function timed(path: string) {
  const began = performance.now();
  const { graph } = schedule(readCib(readFileSync(path, 'utf8'), { nowMs }));
  return { ms: performance.now() - began, graph };
}

const median = (values: readonly number[]): number =>
  [...values].sort((left, right) => left - right)[values.length >> 1] ?? 0;

const first = timed(file);
const rssMiB = process.resourceUsage().maxRSS / 1024;
const warm: number[] = [];
for (let total = 0; warm.length < RUNS_MIN || (total < MEASURED_MS && warm.length < RUNS_MAX);) {
  const { ms } = timed(file);
  warm.push(ms);
  total += ms;
}
const { actions, edges } = first.graph;
console.log(
  JSON.stringify({ ms: median(warm), firstMs: first.ms, actions: actions.length, edges: edges.length, rssMiB }),
);
