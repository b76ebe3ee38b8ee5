/** `pnpm release:check`: runs every test that a release needs. See `docs/internals/releasing.md`. */
import { join } from 'node:path';
import { endWithParents } from '../../tools/lab/ownership.ts';
import { Results, treeOf } from './results.ts';
import { runSteps } from './run-steps.ts';
import { isSelectedBy, releaseSteps, type Step } from './steps.ts';

const HELP = `pnpm release:check [--list] [STEP...]: run the steps that have not yet passed on the committed tree

  STEP     The name of a step, or its first words, such as bench or test-drbd (default: all steps)
  --list   Print each step with its estimated duration, its result and its command, and run nothing

Needs root. The table of results and the logs are in .cache/release-check/TREE.

Exit status: 0 the steps passed, 1 a step failed, 2 usage error, 3 a step was skipped, 130 interrupted.
`;
const REPOSITORY = join(import.meta.dirname, '..', '..');
const COMMAND_MAX = 100;

function exit(status: number, message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(status);
}

function list(steps: readonly Step[], results: Results | null): void {
  const width = Math.max(...steps.map(({ name }) => name.length));
  for (const step of steps) {
    const { name, minutes, command } = step;
    const outcome = results?.outcomeOf(step) ?? 'not run';
    const shown = command.length > COMMAND_MAX ? `${command.slice(0, COMMAND_MAX)}...` : command;
    console.log(`${name.padEnd(width)} ${String(minutes).padStart(4)} min  ${outcome.padEnd(7)}  ${shown}`);
  }
  console.log(`Steps: ${steps.length}. Estimated duration: ${steps.reduce((sum, step) => sum + step.minutes, 0)} min.`);
}

async function check(chosen: readonly Step[], all: readonly Step[], results: Results): Promise<number> {
  const interruption = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());
  endWithParents();
  const end = await runSteps(chosen, results, interruption.signal, (line) => {
    results.writeTable(all);
    console.log(line);
  });
  console.log(`The table is in ${results.writeTable(all)}\n${results.totalOf(chosen)}`);
  if (end === 'interrupted') exit(130, 'The check was interrupted. Run the same command to continue.');
  if (end === 'tree-changed') exit(1, 'The working tree changed during the last step. See git status.');
  const outcomes = chosen.map(results.outcomeOf);
  if (outcomes.includes('failed')) return 1;
  return outcomes.includes('skipped') ? 3 : 0;
}

const words = process.argv.slice(2);
if (words.includes('--help') || words.includes('-h')) {
  process.stdout.write(HELP);
  process.exit(0);
}
const all = releaseSteps();
const prefixes = words.filter((word) => word !== '--list');
const unknown = prefixes.find((prefix) => !all.some((step) => isSelectedBy(step, prefix)));
if (unknown !== undefined) exit(2, `Unknown step or option ${unknown}. See pnpm release:check --list, or --help.`);
const chosen = all.filter((step) => prefixes.length === 0 || prefixes.some((prefix) => isSelectedBy(step, prefix)));
const tree = treeOf(REPOSITORY);
const results = tree === null ? null : new Results(REPOSITORY, tree);
if (words.includes('--list')) list(chosen, results);
else if (results === null) exit(2, 'The working tree has uncommitted changes. Commit or remove them.');
else if (process.getuid?.() !== 0) exit(2, 'The release check creates nodes and installs packages. Run it as root.');
else process.exitCode = await check(chosen, all, results);
