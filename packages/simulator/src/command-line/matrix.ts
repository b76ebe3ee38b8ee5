/** Runs the cells of a matrix for `pnpm sim --matrix`. */
import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { crc32 } from 'node:zlib';
import { Violation } from '../checkers/checker.ts';
import type { Cell } from '../managed/matrix/cell.ts';
import { failureCells } from '../managed/matrix/failures.ts';
import { interruptionCells } from '../managed/matrix/interruptions.ts';
import { procedureCells } from '../managed/matrix/procedures.ts';
import { recoveryCells } from '../managed/matrix/recoveries.ts';
import { sickHostCells } from '../managed/matrix/sick-hosts.ts';
import type { CommandOptions, MatrixSelection } from './options.ts';

const MAIN = fileURLToPath(new URL('../main.ts', import.meta.url));
const MATRICES = {
  recoveries: recoveryCells,
  failures: failureCells,
  interruptions: interruptionCells,
  'sick-hosts': sickHostCells,
  procedures: procedureCells,
};

interface MatrixResult {
  readonly cells: number;
  /** The number of failed cells, by the property that they violate. */
  readonly violations: Readonly<Record<string, number>>;
}

/** Returns the selected cells. A hash of the name assigns the part, so each part has cells of every row and column. */
export function selectCells({ name, part, parts, cell }: MatrixSelection): readonly Cell[] {
  const wanted = cell?.split('/') ?? [];
  const matches = (coordinates: readonly string[]): boolean =>
    wanted.every((word, index) => word === '*' || word === coordinates[index]);
  return MATRICES[name]().filter((each) => crc32(each.name) % parts === part - 1 && matches(each.name.split('/')));
}

function runCells(cells: readonly Cell[], { json, untilViolation }: CommandOptions, isTraced: boolean): MatrixResult {
  const violations: Record<string, number> = {};
  let count = 0;
  for (const cell of cells) {
    count++;
    try {
      const result = cell.run(isTraced && !json ? console.log : undefined);
      if (result) console.error(`passed: ${cell.name}: ${result}`);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const isViolation = error instanceof Violation;
      const property = isViolation ? error.property : 'the production code does not throw';
      violations[property] = (violations[property] ?? 0) + 1;
      console.error(`violated: ${cell.name}: ${isViolation ? error.message : error.stack}`);
      if (untilViolation) break;
    }
  }
  return { cells: count, violations };
}

/** Runs one share of the selected part in a child process. Part K of N consists of the parts K + iN of N × `jobs`. */
function runJob({ name, part, parts, cell }: MatrixSelection, job: number, jobs: number): Promise<MatrixResult> {
  const args = ['--matrix', name, '--part', `${part + job * parts}/${parts * jobs}`, ...(cell ? ['--cell', cell] : [])];
  return new Promise((resolve, reject) => {
    fork(MAIN, args, { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] })
      .on('message', (result) => resolve(result as MatrixResult))
      .on('close', (status) => reject(new Error(`the worker for ${args.join(' ')} exited with status ${status}`)));
  });
}

/** Runs the selected cells and prints a summary. Returns the exit status. A single cell also prints its trace. */
export async function runMatrix(selection: MatrixSelection, options: CommandOptions): Promise<number> {
  const cells = selectCells(selection);
  const isWorker = process.send !== undefined;
  if (cells.length === 0 && !isWorker) {
    console.error(`No cell matches. A name looks like ${MATRICES[selection.name]()[0]?.name}.`);
    return 2;
  }
  const jobs = Math.min(options.jobs, cells.length);
  const results =
    jobs > 1
      ? await Promise.all(Array.from({ length: jobs }, (_, job) => runJob(selection, job, jobs)))
      : [runCells(cells, options, cells.length === 1)];
  process.send?.(results[0]);
  const byProperty: Record<string, number> = {};
  for (const [property, count] of results.flatMap(({ violations }) => Object.entries(violations)))
    byProperty[property] = (byProperty[property] ?? 0) + count;
  const violations = Object.values(byProperty).reduce((sum, count) => sum + count, 0);
  if (violations > 0 && cells.length > 1 && !isWorker)
    console.error(`replay with: pnpm sim --matrix ${selection.name} --cell NAME`);
  console.log(JSON.stringify({ cells: results.reduce((sum, each) => sum + each.cells, 0), violations, byProperty }));
  return violations > 0 ? 1 : 0;
}
