/** Measures the everyday commands of one product in a lab, and the console of Nyx. */
import { join } from 'node:path';
import { bringUp } from '../lab/bring-up.ts';
import { goTo, Visitor } from '../lab/clients/console-visitor.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import type { Lab } from '../lab/lab-client.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { type Cost, medianCost, type Row } from './command-report.ts';
import { ACTIVE, NODES, STANDBY } from './dummy-cluster.ts';
import { type EverydayCommand, everydayCommands, type Line, type Route } from './everyday-commands.ts';
import { PRODUCTS, type ProductName, pacemakerScript, SERVICE, startProduct, untilStarted } from './many-resources.ts';
import { outputOn, usageOf } from './process-usage.ts';
import { drawGroups, nyxConfigurationOf, pacemakerFilesOf } from './seeded-cluster.ts';

export interface Trial {
  readonly product: ProductName;
  readonly resources: number;
  readonly seed: number;
  readonly runs: number;
  /** The result of `layOutInstalled`. */
  readonly installed: string;
  readonly isWanted: (command: string) => boolean;
}

export const CONSOLE_SCREENS = ['console', 'editor'] as const;
const LOOK_EVERY_MS = 10;
const BODY = '/tmp/body.json';

/** Bash's `time` has milliseconds, and GNU time has the peak memory. */
async function costOf(lab: Lab, line: Line, run: number): Promise<Cost> {
  const script = `export run=${run}; TIMEFORMAT='%R %U %S'
    { time /usr/bin/time -o /tmp/peak -f %M sh -c "$(cat)" >/tmp/output 2>&1; } 2>&1 || { cat /tmp/output >&2; exit 1; }
    cat /tmp/peak`;
  const figures = (await outputOn(lab, ACTIVE, script, line)).trim().split(/\s+/).map(Number);
  const [wall = Number.NaN, user = Number.NaN, system = Number.NaN, peakKiB = Number.NaN] = figures;
  return { wallMs: 1000 * wall, cpuMs: 1000 * (user + system), peakMiB: peakKiB / 1024 };
}

async function costOfRoute(lab: Lab, { method, path, body }: Route, run: number): Promise<Cost> {
  const curl = `curl -sS --fail-with-body --unix-socket /run/nyx/api.sock -X ${method} 'http://localhost${path}'`;
  if (body === undefined) return costOf(lab, curl, run);
  const { document } = await lab.api(ACTIVE).configuration();
  await outputOn(lab, ACTIVE, `cat >${BODY}`, JSON.stringify(body(document, run)));
  return costOf(lab, `${curl} --json @${BODY}`, run);
}

class Series {
  readonly #lab: Lab;
  readonly #trial: Trial;
  /** Begins above the default stickiness, so that each `resource set` is a change. */
  #run = 1000;

  constructor(lab: Lab, trial: Trial) {
    this.#lab = lab;
    this.#trial = trial;
  }

  /** Calls `measure` once for `firstMs`, and then for each run. `after` follows each call. */
  async row(
    command: string,
    tool: string,
    measure: (run: number) => Promise<Cost>,
    after = async () => {},
  ): Promise<Row> {
    const { product, resources, runs } = this.#trial;
    const usage = () => usageOf(this.#lab, ACTIVE, PRODUCTS[product].daemon);
    const costs: Cost[] = [];
    let [daemonCpuMs, daemonPeakMiB] = [0, 0];
    while (costs.length <= runs) {
      const before = await usage();
      costs.push(await measure(this.#run++));
      const { ownMs, peakMiB } = await usage();
      if (costs.length > 1) daemonCpuMs += ownMs - before.ownMs;
      daemonPeakMiB = peakMiB;
      await after();
    }
    const [first, ...later] = costs;
    const daemon = { daemonCpuMs: Math.round(daemonCpuMs / runs), daemonPeakMiB };
    return { command, tool, resources, firstMs: Math.round(first?.wallMs ?? 0), ...medianCost(later), ...daemon };
  }

  async *rowsOf(command: EverydayCommand, isChange: boolean): AsyncIterable<Row> {
    const [lab, { product }] = [this.#lab, this.#trial];
    const { name, rest, undo } = command;
    const after = async (): Promise<void> => {
      if (undo) await outputOn(lab, ACTIVE, undo[product]);
      if (isChange) await PRODUCTS[product].settle(lab, ACTIVE);
    };
    for (const tool of product === 'nyx' ? (['nyxctl'] as const) : (['pcs', 'c'] as const)) {
      const line = command[tool];
      if (line) yield this.row(name, tool, (run) => costOf(lab, line, run), after);
    }
    if (product === 'nyx' && rest) yield this.row(name, 'rest', (run) => costOfRoute(lab, rest, run), after);
  }
}

/**
 * Loads the console without a browser cache, signed in. `editor` is the time from there until the file is shown. The CPU time
 * is that of the page's main thread, and the memory its JavaScript heap.
 */
async function costOfScreen(visitor: Visitor, screen: (typeof CONSOLE_SCREENS)[number]): Promise<Cost> {
  const page = await visitor.enter(ACTIVE);
  const browser = await page.context().newCDPSession(page);
  await browser.send('Network.enable');
  await browser.send('Network.setCacheDisabled', { cacheDisabled: true });
  const home = await visitor.urlOf(ACTIVE);
  if (screen === 'console') await page.goto('about:blank');
  await browser.send('Performance.enable', { timeDomain: 'threadTicks' });
  const beganMs = performance.now();
  await (screen === 'console' ? page.goto(home, { waitUntil: 'commit' }) : goTo(page, '#/configuration'));
  // The locator's own `waitFor` soon looks only every half second.
  const shown = page.locator(screen === 'console' ? '.verdict' : '.cm-line + .cm-line');
  await waitFor(
    `the ${screen}`,
    DEADLINE_MS,
    async () => (await shown.count()) > 0,
    () => '',
    LOOK_EVERY_MS,
  );
  const wallMs = performance.now() - beganMs;
  const { metrics } = await browser.send('Performance.getMetrics');
  const metric = (wanted: string): number => metrics.find(({ name }) => name === wanted)?.value ?? Number.NaN;
  await visitor.closePages();
  return { wallMs, cpuMs: 1000 * metric('TaskDuration'), peakMiB: metric('JSHeapTotalSize') / 2 ** 20 };
}

async function* rowsIn(lab: Lab, trial: Trial): AsyncIterable<Row> {
  const series = new Series(lab, trial);
  const node = join(trial.installed, '../lib/nyx/bin/node');
  if (trial.product === 'nyx') {
    await outputOn(lab, ACTIVE, ': >/tmp/empty.cjs');
    yield series.row('bare start', 'node', (run) => costOf(lab, `'${node}' /tmp/empty.cjs`, run));
  }
  // The last member of the last group.
  const { queries, changes } = everydayCommands(`dummy-${trial.resources}`);
  for (const command of [...queries, ...changes])
    if (trial.isWanted(command.name)) yield* series.rowsOf(command, changes.includes(command));
  const screens = CONSOLE_SCREENS.filter(trial.isWanted);
  if (trial.product !== 'nyx' || screens.length === 0) return;
  const visitor = await Visitor.begin({ lab }, { watchesMarks: false });
  try {
    for (const screen of screens) yield series.row(screen, 'chromium', () => costOfScreen(visitor, screen));
  } finally {
    await visitor.end();
  }
}

/** Starts the product in a lab of its own, and calls `report` with each row. Rejects if a command fails. */
export async function measureCommands(trial: Trial, report: (row: Row) => void): Promise<void> {
  const { product, resources, seed, installed } = trial;
  const groups = drawGroups(resources, seed);
  const options = { ...NODES, owned: true, service: SERVICE, installed, configuration: nyxConfigurationOf(groups) };
  await withOwnLab('commands', async (directory) => {
    const lab = await bringUp(directory, options);
    await startProduct(lab, product === 'nyx' ? PRODUCTS.nyx.startScript() : pacemakerScript(pacemakerFilesOf(groups)));
    await untilStarted(lab, [ACTIVE, STANDBY], resources);
    await PRODUCTS[product].settle(lab, ACTIVE);
    for await (const row of rowsIn(lab, trial)) report(row);
  });
}
