/**
 * `pnpm bench commands [--resources 10,100,1000] [--seed N] [--runs N] [--only nyx|pacemaker] [--commands status,why]` times
 * the everyday commands on two nodes, with resources in groups and constraints that are drawn from the seed.
 *
 * For Nyx it measures a bare start of Node.js, the installed `nyxctl`, each REST route through curl, and the `console` and its
 * `editor` in Chromium. For Pacemaker, which needs root, it measures pcs and the C tools. Each figure is the median of the runs.
 *
 * Prints a JSON object for each measurement on stdout, and then a table on stderr. Exits with 1 if the time or memory of a
 * command of Nyx grows more than twelvefold at ten times the size.
 */
import { parseArgs } from 'node:util';
import { layOutInstalled } from '../lab/installed-form.ts';
import { CHROMIUM, GNU_TIME, PCS, requirePackages } from '../lab/packages.ts';
import { CONSOLE_SCREENS, measureCommands } from './command-costs.ts';
import { excessiveGrowth, type Row, tableOf } from './command-report.ts';
import { everydayCommands } from './everyday-commands.ts';

const { values } = parseArgs({
  options: {
    resources: { type: 'string', default: '10,100,1000' },
    seed: { type: 'string', default: '1' },
    runs: { type: 'string', default: '5' },
    only: { type: 'string' },
    commands: { type: 'string' },
  },
});

function refuse(message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}

const sizes = [...new Set(values.resources.split(',').map(Number))].toSorted((one, other) => one - other);
const [seed, runs] = [Number(values.seed), Number(values.runs)];
if (![...sizes, seed, runs].every((number) => Number.isInteger(number) && number > 0))
  refuse('Pass whole numbers above 0, as in --resources 10,100 --seed 7 --runs 5.');
const products = (['nyx', 'pacemaker'] as const).filter((product) => product === (values.only ?? product));
if (products.length === 0) refuse(`--only must be nyx or pacemaker, not ${values.only}.`);
const hasPeers = products.includes('pacemaker');
if (hasPeers && process.getuid?.() !== 0) refuse('Pacemaker needs root. Run as root, or add --only nyx.');
const names = [
  ...Object.values(everydayCommands(''))
    .flat()
    .map(({ name }) => name),
  ...CONSOLE_SCREENS,
];
const wanted = values.commands?.split(',') ?? names;
if (!wanted.every((name) => names.includes(name))) refuse(`--commands accepts: ${names.join(',')}`);
const isWanted = (name: string): boolean => wanted.includes(name);

const more = [GNU_TIME, ...(hasPeers ? [PCS] : []), ...(CONSOLE_SCREENS.some(isWanted) ? [CHROMIUM] : [])];
await requirePackages({ ask: false, peers: hasPeers, more });
const installed = await layOutInstalled();
// Each lab adds its own exit handlers.
process.setMaxListeners(0);
const rows: Row[] = [];
const rowsOfNyx: Row[] = [];
for (const resources of sizes)
  for (const product of products)
    await measureCommands({ product, resources, seed, runs, installed, isWanted }, (row) => {
      rows.push(row);
      if (product === 'nyx') rowsOfNyx.push(row);
      process.stdout.write(`${JSON.stringify({ product, seed, ...row })}\n`);
    });
process.stderr.write(tableOf(rows));
const missed = excessiveGrowth(rowsOfNyx);
for (const figure of missed) process.stderr.write(`Grows too fast: ${figure}\n`);
process.exit(missed.length === 0 ? 0 : 1);
