/**
 * `pnpm demo` demonstrates a failover. It starts two nodes and a client, cuts the power of the active node, boots it
 * again, moves the service with standby, and then accepts keyboard commands. On exit it removes everything except the
 * packages it installed.
 */
import { isNyxError, NyxError } from '@nyx/foundation';
import { ClusterSession } from '../lab/cluster-session.ts';
import { LabDirectory } from '../lab/lab-directory.ts';
import { cleanUpOnExit, clearPredecessor, endWithParents } from '../lab/ownership.ts';
import { requirePackages } from '../lab/packages.ts';
import { serveKeys } from './keys.ts';
import { LiveScreen } from './live-screen.ts';
import { paletteOf } from './palette.ts';
import { runScenario } from './scenario.ts';
import { lineStage, type Stage } from './stage.ts';
import { figuresAsJson, summaryLines } from './summary.ts';

const HELP = `pnpm demo: run a two-node cluster on this machine and show a failover

  --once   Run once and exit, and install missing packages without asking
  --json   Print the results as one JSON line, with times in milliseconds

Exit status: 0 success, 1 failure, 2 usage error, 3 missing packages.
`;
const EXIT = { done: 0, failed: 1, usage: 2, unavailable: 3 } as const;

interface DemoOptions {
  readonly once: boolean;
  readonly json: boolean;
}

function parse(words: readonly string[]): DemoOptions | 'help' {
  if (words.includes('--help') || words.includes('-h')) return 'help';
  const unknown = words.find((word) => word !== '--once' && word !== '--json');
  if (unknown !== undefined) {
    throw new NyxError('NYX_LAB_USAGE', `unknown option ${unknown}`, { remedy: 'See pnpm demo --help' });
  }
  return { once: words.includes('--once'), json: words.includes('--json') };
}

function stageFor(options: DemoOptions): Stage {
  if (options.json) return lineStage((line) => process.stderr.write(`${line}\n`));
  if (!process.stdout.isTTY) return lineStage((line) => process.stdout.write(`${line}\n`));
  return new LiveScreen(process.stdout, paletteOf(!process.env.NO_COLOR));
}

async function show(options: DemoOptions): Promise<number> {
  await requirePackages({ ask: !options.once });
  const directory = LabDirectory.default();
  await clearPredecessor(directory);
  const stage = stageFor(options);
  const leave = cleanUpOnExit(directory, () => stage.close());
  try {
    stage.title('starting two nodes and a client');
    stage.command('pnpm lab up');
    const session = await ClusterSession.begin(directory, {
      nodes: 2,
      fencingTakesSeconds: 0,
      probes: true,
      owned: true,
    });
    stage.show(session);
    for (const sentence of (await session.lab.status()).missing) stage.event(`not available in this lab: ${sentence}`);
    const figures = await runScenario(session, stage);
    if (!options.once && !options.json && process.stdin.isTTY && process.stdout.isTTY) {
      await serveKeys(session, stage, process.stdin);
    }
    await session.watch.end();
    await leave();
    if (options.json) process.stdout.write(`${figuresAsJson(figures)}\n`);
    else {
      const palette = paletteOf(process.stdout.isTTY && !process.env.NO_COLOR);
      process.stdout.write(`${summaryLines(figures, process.stdout.columns ?? 80, palette).join('\n')}\n`);
    }
    return figures.ok ? EXIT.done : EXIT.failed;
  } catch (error) {
    await leave();
    throw error;
  }
}

function exitStatusOf(error: unknown): number {
  if (!isNyxError(error)) return EXIT.failed;
  if (error.code === 'NYX_LAB_USAGE') return EXIT.usage;
  return error.code === 'NYX_LAB_MISSING_PACKAGES' ? EXIT.unavailable : EXIT.failed;
}

async function main(words: readonly string[]): Promise<number> {
  try {
    const options = parse(words);
    if (options === 'help') {
      process.stdout.write(HELP);
      return EXIT.done;
    }
    endWithParents();
    return await show(options);
  } catch (error) {
    const { code, message, remedy } =
      error instanceof NyxError ? error : { code: 'NYX_LAB_COMMAND_FAILED', message: String(error), remedy: '' };
    if (words.includes('--json')) {
      const line = { failover: null, switchover: null, ok: false, error: { code, message, remedy } };
      process.stdout.write(`${JSON.stringify(line)}\n`);
    }
    process.stderr.write(`${code}: ${message}\n${remedy ? `${remedy}\n` : ''}`);
    return exitStatusOf(error);
  }
}

const status = await main(process.argv.slice(2));
// Exit explicitly: if the demo was interrupted, its watchers and timers would keep the process alive.
process.exit(status);
