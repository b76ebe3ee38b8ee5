/**
 * The entry point of `pnpm sim`.
 *
 * Standard output ends with a one-line JSON summary. The exit status is 0 on success, 1 if a property was violated (or,
 * with 1,000 seeds or more, required coverage is missing), and 2 on a usage error.
 */
import { fork } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Violation } from './checkers/checker.ts';
import { minimize } from './command-line/minimize.ts';
import { runMutants, runWithMutant } from './command-line/mutants.ts';
import { type CommandOptions, readSimulationOptions, usage } from './command-line/options.ts';
import { addTallies, runMany, type Tally } from './command-line/run-many.ts';
import type { WorldKind, WorldResult } from './command-line/worlds.ts';
import { missingCoverage } from './scenario/coverage.ts';

/** Runs with at least this many seeds must reach all required coverage. */
const SEEDS_FOR_COVERAGE = 1000;
const PROGRESS_INTERVAL = 100;
const TRACE_LINES_MAX = 400;
/** Trace events that rarely help to explain a violation and are left out of the report. `--seed` still shows them. */
const ROUTINE = /"type":"(messages-retransmitted|token-retransmitted|link-up|link-down|session-accepted)"/;

const argumentsOf = ({ option }: WorldKind): readonly string[] => option.split(' ').filter((word) => word !== '');

function summary(tally: Tally): string {
  const coverage = Object.fromEntries([...tally.coverage].sort(([left], [right]) => (left < right ? -1 : 1)));
  return JSON.stringify({
    seeds: tally.seeds,
    events: tally.events,
    clusterHours: Number((tally.virtualMs / 3_600_000).toFixed(3)),
    violations: tally.failures.length,
    coverage,
  });
}

/** Prints the violation, the trace and the minimized fault list of a failing seed to standard error. */
function explain(kind: WorldKind, seed: number, scenario: string | null): void {
  const failing = kind.run({ seed, scenario });
  if (!failing.violation) return;
  const shortest = minimize(kind, failing, scenario);
  const lines: string[] = [];
  const onTrace = (line: string): void => {
    if (!ROUTINE.test(line)) lines.push(line);
  };
  kind.run({ seed, scenario, skippedFaults: shortest.skipped, onTrace });
  console.error(`\nseed ${seed}: ${failing.violation.message}`);
  console.error(
    `last ${Math.min(lines.length, TRACE_LINES_MAX)} of ${lines.length} events, with only the faults listed below:`,
  );
  for (const line of lines.slice(-TRACE_LINES_MAX)) console.error(line);
  if (failing.faults.length > 0)
    console.error(`${shortest.faults.length} of ${failing.faults.length} faults reproduce the violation:`);
  for (const fault of shortest.faults) console.error(`${fault.atMs.toFixed(3).padStart(12)} ${fault.words}`);
  const again = scenario === null ? '' : ` --scenario ${scenario}`;
  console.error(`replay with: pnpm sim${kind.option} --seed ${seed}${again}`);
}

function runSingle(options: CommandOptions): Tally {
  const onTrace = options.json ? () => {} : (line: string): void => console.log(line);
  const result = options.kind.run({ seed: options.from, scenario: options.scenario, onTrace });
  return {
    seeds: 1,
    events: result.steps,
    virtualMs: result.virtualMs,
    failures: result.violation ? [{ seed: options.from, ...result.violation }] : [],
    coverage: [...result.coverage],
  };
}

function progress(options: CommandOptions): (result: WorldResult) => void {
  let done = 0;
  return ({ seed, violation }) => {
    done++;
    if (violation) console.error(`seed ${seed}: ${violation.message}`);
    else if (!options.json && done % PROGRESS_INTERVAL === 0) console.error(`${done} of ${options.count} seeds`);
  };
}

/** Splits the seed range among child processes. */
async function runInProcesses(options: CommandOptions): Promise<Tally> {
  const share = Math.ceil(options.count / options.jobs);
  const starts = Array.from({ length: options.jobs }, (_, job) => options.from + job * share);
  const parts = starts
    .map((from) => ({ from, count: Math.min(share, options.from + options.count - from) }))
    .filter(({ count }) => count > 0);
  return addTallies(await Promise.all(parts.map((part) => runInProcess(part.from, part.count, options))));
}

function runInProcess(from: number, count: number, options: CommandOptions): Promise<Tally> {
  return new Promise((resolve, reject) => {
    const scenario = options.scenario === null ? [] : ['--scenario', options.scenario];
    const kind = argumentsOf(options.kind);
    const args = [...kind, '--seeds', String(count), '--from', String(from), '--json', ...scenario];
    const child = fork(fileURLToPath(import.meta.url), args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    let tally: Tally | null = null;
    child.on('message', (message) => {
      tally = message as Tally;
    });
    child.on('exit', (status) => {
      if (tally === null) reject(new Error(`the worker for seeds from ${from} exited with status ${status}`));
      else resolve(tally);
    });
  });
}

/** Resolves a path against the caller's working directory, because `pnpm` runs the program in a different one. */
const fromCaller = (path: string): string => resolve(process.env.INIT_CWD ?? '.', path);

/** Runs a cluster script and prints its trace. Returns false on a violation. */
async function runScriptFile(path: string): Promise<boolean> {
  const { runClusterScript } = await import('./managed/script/run-cluster-script.ts');
  try {
    runClusterScript(readFileSync(fromCaller(path), 'utf8'), (line) => console.log(line));
    return true;
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    console.error(`violated: ${error.message}`);
    return false;
  }
}

async function run(options: CommandOptions): Promise<number> {
  if (options.single) {
    const tally = runSingle(options);
    console.log(summary(tally));
    return tally.failures.length > 0 ? 1 : 0;
  }
  const isPart = process.send !== undefined;
  const tally = options.jobs > 1 ? await runInProcesses(options) : runMany(options, progress(options));
  process.send?.(tally);
  const [first] = tally.failures;
  if (first !== undefined && !isPart && !options.untilViolation) explain(options.kind, first.seed, options.scenario);
  const wantsCoverage = tally.seeds >= SEEDS_FOR_COVERAGE && options.scenario === null && !isPart;
  const missing = wantsCoverage ? missingCoverage(new Map(tally.coverage), options.kind.requiredCoverage) : [];
  if (missing.length > 0) console.error(`missing coverage: ${missing.join('; ')}`);
  console.log(summary(tally));
  return tally.failures.length > 0 || missing.length > 0 ? 1 : 0;
}

const args = process.argv.slice(2);
const options = await readSimulationOptions(args);
if (args.includes('--help') || args.includes('-h')) console.log(await usage());
else if (typeof options === 'string') {
  console.error(`${options}\n${await usage()}`);
  process.exitCode = 2;
} else if (options.mutant !== null) {
  const others = args.filter((arg, at) => !/^--mutant(=|$)/.test(arg) && args[at - 1] !== '--mutant');
  process.exitCode = runWithMutant(options.mutant, others);
} else if (options.script !== null) process.exitCode = (await runScriptFile(options.script)) ? 0 : 1;
else if (options.matrix) {
  const { runMatrix } = await import('./command-line/matrix.ts');
  process.exitCode = await runMatrix(options.matrix, options);
} else if (options.mutants)
  process.exitCode = await runMutants(options.mutants, options.jobs, argumentsOf(options.kind));
else process.exitCode = await run(options);
