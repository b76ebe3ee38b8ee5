/** Runs the simulator on mutants: deliberate bugs that show whether its checkers and faults can detect a real one. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { type Mutant, MutantError, mutantNames, mutateSources, ROOT, readMutant } from './mutant-file.ts';

const MAIN = fileURLToPath(new URL('../main.ts', import.meta.url));
const HOOK = new URL('./mutant-hook.ts', import.meta.url);
/**
 * Enable Node's compile cache. Without it, every child process would strip the TypeScript types from several hundred
 * files again.
 */
const ENVIRONMENT = { NODE_COMPILE_CACHE: join(ROOT, '.cache', 'compile'), ...process.env };

const ADVICE =
  'A mutant survived. Search for a seed that catches it with ' +
  '`pnpm sim [--cluster] --mutant NAME --seeds 300 --until-violation`, or write a script, ' +
  'and update its "caught-by".\n' +
  'If nothing catches it, add the missing checker or fault. If the code now tolerates the bug, delete the mutant.';

const nodeArguments = (name: string, args: readonly string[]): readonly string[] => [
  `--import=${HOOK}?${encodeURIComponent(name)}`,
  MAIN,
  ...args,
];

/** Reads the named mutants and checks that they apply. If any does not, prints every error and returns `null`. */
function readApplicable(names: readonly string[]): readonly Mutant[] | null {
  const mutants: Mutant[] = [];
  for (const name of names) {
    try {
      const mutant = readMutant(name);
      mutateSources(mutant);
      mutants.push(mutant);
    } catch (error) {
      if (!(error instanceof MutantError)) throw error;
      console.error(error.message);
    }
  }
  return mutants.length === names.length ? mutants : null;
}

/** Runs the simulator with `args` on one mutant. Returns its exit status, or 2 if the mutant does not apply. */
export function runWithMutant(name: string, args: readonly string[]): number {
  if (readApplicable([name]) === null) return 2;
  return spawnSync(process.execPath, nodeArguments(name, args), { stdio: 'inherit', env: ENVIRONMENT }).status ?? 1;
}

export interface MutantOutcome {
  readonly caught: boolean;
  /** The violation message, or a description of how the run ended without a violation. */
  readonly detail: string;
}

/**
 * Runs the `caught-by` command of a mutant. Only a violated property counts as caught; a crash of the process does not.
 */
export async function runMutant({ name, caughtBy }: Mutant): Promise<MutantOutcome> {
  const child = spawn(process.execPath, nodeArguments(name, [...caughtBy, '--until-violation', '--json']), {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...ENVIRONMENT, INIT_CWD: ROOT },
  });
  const [errors, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  const violation = errors.split('\n').find((line) => /^(seed \d+|violated): /.test(line));
  if (status === 1 && violation !== undefined) return { caught: true, detail: violation };
  const detail = `\`pnpm sim --mutant ${name} ${caughtBy.join(' ')}\` found no violation (exit status ${status}).\n${errors}`;
  return { caught: false, detail: detail.trim() };
}

const needsCluster = ({ caughtBy }: Mutant): boolean =>
  ['--cluster', '--systematic', '--matrix', '--script'].some((option) => caughtBy.includes(option));

/** Returns the mutants for the simulation that the arguments `kind` select. Ring mutants run over its transport. */
function selectMutants(mutants: readonly Mutant[], kind: readonly string[], areNamed: boolean): readonly Mutant[] {
  if (!kind.includes('--transport')) return kind.length === 0 || areNamed ? mutants : mutants.filter(needsCluster);
  return mutants
    .filter((mutant) => areNamed || !needsCluster(mutant))
    .map((mutant) => ({ ...mutant, caughtBy: [...kind, ...mutant.caughtBy] }));
}

/**
 * Runs the named mutants, or all if `names` is empty, `jobs` at a time, and prints each outcome.
 * Returns the exit status: 0 if all were caught, 1 if any survived, 2 if any does not apply.
 */
export async function runMutants(names: readonly string[], jobs: number, kind: readonly string[]): Promise<number> {
  const applicable = readApplicable(names.length > 0 ? names : mutantNames());
  if (applicable === null) return 2;
  const mutants = selectMutants(applicable, kind, names.length > 0);
  const waiting = [...mutants];
  const survivors: string[] = [];
  const work = async (): Promise<void> => {
    for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
      const { caught, detail } = await runMutant(mutant);
      console.log(`${caught ? 'caught  ' : 'SURVIVED'} ${mutant.name}: ${detail}`);
      if (!caught) survivors.push(mutant.name);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  if (survivors.length > 0) console.error(ADVICE);
  console.log(JSON.stringify({ mutants: mutants.length, survivors: survivors.sort() }));
  return survivors.length > 0 ? 1 : 0;
}
