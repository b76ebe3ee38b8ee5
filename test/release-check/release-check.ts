/** `pnpm gate` and `pnpm scheduled`, which pass their name as the first argument. See `docs/internals/releasing.md`. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { endWithParents } from '../../tools/lab/ownership.ts';
import { installPackages, missingPackages } from '../../tools/lab/packages.ts';
import { installS3Servers } from '../../tools/lab/servers/s3-servers.ts';
import { GATE } from './gate.ts';
import { Results, treeOf } from './results.ts';
import { runSteps } from './run-steps.ts';
import { DEFAULT_SOAK_MINUTES, scheduledChecks } from './scheduled.ts';
import { isSelectedBy, minutesOf, type Step } from './steps.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const COMMAND_MAX = 100;
const [script = '', ...args] = process.argv.slice(2);
const isGate = script === 'gate';

const GATE_HELP = `pnpm gate [--list] [STEP...]: run the release gate, in about ${minutesOf(GATE)} minutes

  STEP               Run only this step. A release needs all of them.`;

const scheduledHelp = (): string => `pnpm scheduled [--list] [--soak-minutes N] NAME...: run scheduled checks

  check       minutes   run it after a change to
${scheduledChecks()
  .map(({ name, subject, steps }) => `  ${name.padEnd(15)}${String(minutesOf(steps)).padStart(4)}   ${subject}`)
  .join('\n')}

  NAME               A check, the name of a step or its first words, or "all"
  --soak-minutes N   The length of the check "soak" (default: ${DEFAULT_SOAK_MINUTES})`;

const COMMON_HELP = `  --list             Print each step with its estimated duration, its result and its command, and run nothing

Needs root, and installs missing Debian packages. Steps that have passed on the committed tree are not repeated.
The table of results and the logs are in .cache/release-check/TREE.

Exit status: 0 the steps passed, 1 a step failed, 2 usage error, 3 a step was skipped, 130 interrupted.`;

function exit(status: number, message: string): never {
  (status === 0 ? process.stdout : process.stderr).write(`${message}\n`);
  process.exit(status);
}

function readOptions() {
  const options = {
    help: { type: 'boolean', short: 'h' },
    list: { type: 'boolean' },
    'soak-minutes': { type: 'string' },
  } as const;
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    return exit(2, `${(error as Error).message}\nSee pnpm ${script} --help.`);
  }
}

function allSteps(soak: string | undefined): readonly Step[] {
  if (isGate) return soak === undefined ? GATE : exit(2, 'The gate has no soak. Use pnpm scheduled soak.');
  const minutes = Number(soak ?? DEFAULT_SOAK_MINUTES);
  if (!Number.isInteger(minutes) || minutes < 1) exit(2, `--soak-minutes needs a positive whole number, not ${soak}.`);
  return scheduledChecks(minutes).flatMap(({ steps }) => steps);
}

function list(steps: readonly Step[], results: Results | null): void {
  const width = Math.max(...steps.map(({ name }) => name.length));
  for (const step of steps) {
    const { name, minutes, command } = step;
    const outcome = results?.outcomeOf(step) ?? 'not run';
    const shown = command.length > COMMAND_MAX ? `${command.slice(0, COMMAND_MAX)}...` : command;
    console.log(`${name.padEnd(width)} ${String(minutes).padStart(4)} min  ${outcome.padEnd(7)}  ${shown}`);
  }
  console.log(`Steps: ${steps.length}. Estimated duration: ${minutesOf(steps)} min.`);
}

const isInstalled = (name: string): boolean =>
  spawnSync('dpkg', ['--status', name], { encoding: 'utf8' }).stdout?.includes(' ok installed');

async function installSoftware(steps: readonly Step[]): Promise<void> {
  const further = new Set(steps.flatMap(({ packages = [] }) => packages));
  const missing = [...missingPackages(true), ...[...further].filter((name) => !isInstalled(name))];
  if (missing.length > 0) await installPackages(missing);
  await installS3Servers();
}

async function check(chosen: readonly Step[], all: readonly Step[], results: Results): Promise<number> {
  await installSoftware(chosen).catch((error: Error) => exit(1, error.message));
  const interruption = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());
  endWithParents();
  const end = await runSteps(chosen, results, interruption.signal, (line) => {
    results.writeTable(script, all);
    console.log(line);
  });
  console.log(`The table is in ${results.writeTable(script, all)}\n${results.totalOf(isGate ? all : chosen)}`);
  if (end === 'interrupted') exit(130, 'The check was interrupted. Run the same command to continue.');
  if (end === 'tree-changed') exit(1, 'The working tree changed during the last step. See git status.');
  const outcomes = chosen.map(results.outcomeOf);
  if (outcomes.includes('failed')) return 1;
  return outcomes.includes('skipped') ? 3 : 0;
}

const { values, positionals } = readOptions();
if (values.help) exit(0, `${isGate ? GATE_HELP : scheduledHelp()}\n${COMMON_HELP}`);
if (positionals.length === 0 && !isGate && !values.list) exit(2, 'Name a check, or "all". See pnpm scheduled --help.');
const names = positionals.length === 0 ? ['all'] : positionals;
const all = allSteps(values['soak-minutes']);
const unknown = names.find((name) => !all.some((step) => isSelectedBy(step, name)));
if (unknown !== undefined) exit(2, `No step is named ${unknown}. See pnpm ${script} --list.`);
const chosen = all.filter((step) => names.some((name) => isSelectedBy(step, name)));
const tree = treeOf(REPOSITORY);
const results = tree === null ? null : new Results(REPOSITORY, tree);
if (values.list) list(chosen, results);
else if (results === null) exit(2, 'The working tree has uncommitted changes. Commit or remove them.');
else if (process.getuid?.() !== 0) exit(2, `pnpm ${script} creates nodes and installs packages. Run it as root.`);
else process.exitCode = await check(chosen, all, results);
