/**
 * Stores the results of steps in a directory that is named after the Git tree, so that a result applies only to
 * the files that were tested. Each step has its own file, so several checks can run different steps at the same time.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Step } from './steps.ts';
import type { Verdict } from './verdict.ts';

export interface Run extends Verdict {
  readonly seconds: number;
  /** The five-minute load average at the end of the run. */
  readonly load: number;
}

const NOTE_MAX = 200;

/** Returns the hash of the committed tree, or `null` if the working tree differs from it. */
export function treeOf(repository: string): string | null {
  const git = (...words: string[]): string => execFileSync('git', words, { cwd: repository, encoding: 'utf8' }).trim();
  return git('status', '--porcelain', '--untracked-files=normal') === '' ? git('rev-parse', 'HEAD^{tree}') : null;
}

function replaceFile(path: string, text: string): void {
  writeFileSync(`${path}.${process.pid}`, text, { flush: true });
  renameSync(`${path}.${process.pid}`, path);
}

export const durationOf = (seconds: number): string =>
  seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;

export class Results {
  readonly repository: string;
  readonly tree: string;
  readonly directory: string;

  constructor(repository: string, tree: string) {
    this.repository = repository;
    this.tree = tree;
    this.directory = join(repository, '.cache', 'release-check', tree);
    mkdirSync(this.directory, { recursive: true });
  }

  /** Returns the runs of the step that came to an end, oldest first. */
  runsOf({ name }: Step): readonly Run[] {
    const path = join(this.directory, `${name}.json`);
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : [];
  }

  outcomeOf = (step: Step): Run['outcome'] | 'not run' => this.runsOf(step).at(-1)?.outcome ?? 'not run';

  nextLogOf = (step: Step): string => join(this.directory, `${step.name}.${this.runsOf(step).length + 1}.log`);

  add(step: Step, run: Run): void {
    replaceFile(join(this.directory, `${step.name}.json`), JSON.stringify([...this.runsOf(step), run]));
  }

  /** Returns a line such as "3 passed, 0 failed, 1 skipped, 2 not run". */
  totalOf(steps: readonly Step[]): string {
    const outcomes = steps.map(this.outcomeOf);
    return ['passed', 'failed', 'skipped', 'not run']
      .map((outcome) => `${outcomes.filter((each) => each === outcome).length} ${outcome}`)
      .join(', ');
  }

  /** Writes the Markdown table of the `steps` of a package script, and returns its path. */
  writeTable(script: string, steps: readonly Step[]): string {
    const seconds = steps.reduce((sum, step) => sum + (this.runsOf(step).at(-1)?.seconds ?? 0), 0);
    const lines = [
      `# Results of pnpm ${script} on tree ${this.tree}`,
      '',
      `${this.totalOf(steps)}, in ${durationOf(seconds)} on ${availableParallelism()} cores.`,
      '',
      '| step | result | time | load | note |',
      '|---|---|--:|--:|---|',
      ...steps.map((step) => `| ${this.#cellsOf(step).join(' | ')} |`),
    ];
    const path = join(this.directory, `${script}.md`);
    replaceFile(path, `${lines.join('\n')}\n`);
    return path;
  }

  #cellsOf(step: Step): readonly string[] {
    const runs = this.runsOf(step);
    const last = runs.at(-1);
    if (!last) return [step.name, 'not run', '', '', ''];
    // A step that passes only sometimes has found a bug, so a repetition must not hide the failure.
    const failures = runs.slice(0, -1).filter(({ outcome }) => outcome === 'failed').length;
    const result = failures === 0 ? last.outcome : `${last.outcome} (earlier failures: ${failures})`;
    const note = last.note.slice(0, NOTE_MAX).replace(/[\\|<]/g, '\\$&');
    return [step.name, result, durationOf(last.seconds), last.load.toFixed(1), note];
  }
}
