/**
 * The mutants: patches in `mutants/` that each break the cores in one way.
 *
 * A simulator that does not notice them proves nothing. The first line of each says what it breaks, the second one by what it must be caught:
 *
 *     It must be caught within 60 seeds.                       of rings
 *     It must be caught within 20 clusters from seed 117.      the first is one that notices it
 *     It must be caught within 3 clusters of tickets from seed 9.   of a named scenario
 *     It must be caught by cut-while-managers-stand-still.     a script in `test/clusters`
 */
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { applyPatch, copySources } from './patched-copy.ts';

const FOLDER = fileURLToPath(new URL('../../mutants/', import.meta.url));
const SCRIPTS = fileURLToPath(new URL('../../test/clusters/', import.meta.url));

/** What to do with a mutant that is not caught any more: sources change, and with them what a seed leads to. */
const ADVICE = `A patch that does not apply: the sources have changed. Make the same mistake in them as they are now, and put their \`git diff\` below the first two lines.
A patch that survives: look for a world that notices it, with \`pnpm sim --cluster --patch FILE --seeds 300 --until-violation\` (rings: without --cluster), or write a script that
leads to what it breaks. Where nothing does, a checker, a fault or a trial is missing; where the sources make up for the mistake now, take the mutant out.`;

export interface Mutant {
  readonly name: string;
  readonly path: string;
  /** What it breaks, in a sentence. */
  readonly words: string;
  /** By what it must be caught, in words. */
  readonly catcher: string;
  /** The options that have the simulator run that; `null` where the words are not understood. */
  readonly options: readonly string[] | null;
}

function optionsOf(line: string): readonly string[] | null {
  const [, rings] = /^It must be caught within (\d+) seeds\.$/.exec(line) ?? [];
  if (rings !== undefined) return ['--seeds', rings, '--until-violation', '--json'];
  const [, clusters, scenario, from] =
    /^It must be caught within (\d+) clusters (?:of ([a-z-]+) )?from seed (\d+)\.$/.exec(line) ?? [];
  if (clusters !== undefined && from !== undefined) {
    const named = scenario === undefined ? [] : ['--scenario', scenario];
    return ['--cluster', ...named, '--seeds', clusters, '--from', from, '--until-violation', '--json'];
  }
  const [, script] = /^It must be caught by ([a-z-]+)\.$/.exec(line) ?? [];
  return script === undefined ? null : ['--script', `${SCRIPTS}${script}.txt`];
}

/** All mutants, by name. */
export function readMutants(): readonly Mutant[] {
  return readdirSync(FOLDER)
    .filter((file) => file.endsWith('.patch'))
    .sort()
    .map((file) => {
      const path = join(FOLDER, file);
      const [words = '', catcher = ''] = readFileSync(path, 'utf8').split('\n');
      return { name: file.slice(0, -'.patch'.length), path, words, catcher, options: optionsOf(catcher) };
    });
}

/** What became of a mutant: how it was noticed, or why not. */
export interface MutantOutcome {
  readonly caught: boolean;
  readonly words: string;
}

/** Brings a mutant to life and runs it until a property is violated. */
export async function runMutant({ path, catcher, options }: Mutant): Promise<MutantOutcome> {
  if (options === null) return { caught: false, words: `nobody understands "${catcher}"` };
  const root = copySources();
  try {
    const problem = applyPatch(root, path);
    if (problem !== null) return { caught: false, words: problem };
    const { status, errors } = await simulate(join(root, 'packages', 'simulator', 'src', 'main.ts'), options);
    // An error of the copy itself, say of a patch that leaves no valid program, is no violation.
    const noticed = errors.split('\n').find((line) => /^(seed \d+|violated): /.test(line));
    if (status === 1 && noticed !== undefined) return { caught: true, words: noticed };
    return { caught: false, words: `not noticed. ${catcher}` };
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function simulate(
  main: string,
  options: readonly string[],
): Promise<{ readonly status: number | null; readonly errors: string }> {
  return new Promise((resolve, reject) => {
    const run = spawn(process.execPath, [main, ...options], { stdio: ['ignore', 'ignore', 'pipe'] });
    let errors = '';
    run.stderr.setEncoding('utf8').on('data', (text: string) => {
      errors += text;
    });
    run.on('error', reject);
    run.on('close', (status) => resolve({ status, errors }));
  });
}

/** Whether it breaks what a ring alone has no part in. */
const isOfClusters = ({ options }: Mutant): boolean =>
  options?.some((option) => option === '--cluster' || option === '--script') ?? false;

/** Runs mutants, so many at a time, and prints what became of each; true where all were caught. */
export async function runMutants(jobs: number, ofClustersAlone: boolean): Promise<boolean> {
  const mutants = readMutants().filter((mutant) => !ofClustersAlone || isOfClusters(mutant));
  const waiting = [...mutants];
  const survivors: string[] = [];
  const work = async (): Promise<void> => {
    for (let mutant = waiting.shift(); mutant !== undefined; mutant = waiting.shift()) {
      const { caught, words } = await runMutant(mutant);
      console.log(`${caught ? 'caught  ' : 'SURVIVED'} ${mutant.name}: ${words}`);
      if (!caught) survivors.push(mutant.name);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  if (survivors.length > 0) console.error(ADVICE);
  console.log(JSON.stringify({ mutants: mutants.length, survivors: survivors.sort() }));
  return survivors.length === 0;
}
