/**
 * `pnpm bench:console` measures the web console with a real cluster and a real browser. It prints one JSON line with
 * the size of the first load, the time until the page is usable with the CPU slowed fourfold, how much later than
 * `nyxctl events --follow` the page shows a failover, and the CPU that open pages use on a node.
 */
import { once } from 'node:events';
import { connect } from 'node:http2';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import type { JournalEntry } from '@nyx/contract';
import type { BrowserContext, Page } from 'playwright-core';
import { buildConsole } from '../../deploy/build/console.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { untilWhole } from '../lab/console-clusters.ts';
import { Visitor } from '../lab/console-visitor.ts';
import { withOwnLab } from '../lab/ownership.ts';

const SLOWER = 4;
const LOADS = 7;
/** Time for a new browser window or page to finish its startup work. */
const SETTLED_MS = 2500;
const PAGES = 50;
const WATCHED_S = 40;

/**
 * A page script that records when the status headline has been painted. It runs inside the page because polling from
 * outside would distort the measurement.
 */
const STOPWATCH = `window.usable = new Promise((resolve) => {
  new MutationObserver((_, observer) => {
    if (!document.querySelector('.verdict h1')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
  }).observe(document, { childList: true, subtree: true });
})`;

type Storage = Awaited<ReturnType<BrowserContext['storageState']>>;

interface Load {
  readonly bytes: number;
  readonly usableMs: number;
}

/**
 * Loads the console (or the HTML in `instead`) in a signed-in browser with an empty cache. Returns the bytes
 * transferred and the time until the status headline appears.
 */
async function firstLoad(visitor: Visitor, url: string, storageState: Storage, instead?: string): Promise<Load> {
  const context = await visitor.browse({ storageState });
  const page = await context.newPage();
  await page.addInitScript(STOPWATCH);
  if (instead !== undefined)
    await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: instead }));
  // Let the new window finish starting, so that its startup is not measured.
  await delay(SETTLED_MS);
  await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  await page.goto(url, { waitUntil: 'commit' });
  await delay(SETTLED_MS);
  const usableMs = await page.evaluate<number>('usable');
  const bytes = await page.evaluate<number>(
    'performance.getEntries().reduce((sum, { transferSize = 0 }) => sum + transferSize, 0)',
  );
  await context.close();
  return { bytes, usableMs };
}

/**
 * Repeats the first load and returns the largest size and the sorted times. Alternates with a one-line page, which
 * gives the browser's own overhead.
 */
async function firstLoads(visitor: Visitor, node: string) {
  const entered = (await visitor.enter(node)).context();
  const storage = await entered.storageState();
  await entered.close();
  const url = new URL(await visitor.urlOf(node)).href;
  const [loads, bare]: [Load[], Load[]] = [[], []];
  for (let turn = 0; turn < LOADS; turn++) {
    loads.push(await firstLoad(visitor, url, storage));
    bare.push(await firstLoad(visitor, url, storage, '<!doctype html><div class="verdict"><h1>Nyx</h1></div>'));
  }
  const times = (all: readonly Load[]) => all.map(({ usableMs }) => Math.round(usableMs)).toSorted((a, b) => a - b);
  return { bytes: Math.max(...loads.map(({ bytes }) => bytes)), usableMs: times(loads), barePageMs: times(bare) };
}

const shows = (page: Page, node: string): Promise<number> =>
  page
    .evaluate(`new Promise((resolve) => {
      const isShown = () => document.querySelector('h1').textContent === 'nyx-service runs on ${node}';
      const look = () => (isShown() ? resolve() : requestAnimationFrame(look));
      look();
    })`)
    .then(() => performance.now());

/** Returns how many milliseconds after `nyxctl events --follow` the console shows that a failover is complete. */
async function behindEvents(session: ClusterSession, visitor: Visitor): Promise<number> {
  const active = await session.activeNode();
  const other = session.nodes.find((name) => name !== active) ?? '';
  const page = await visitor.enter(other);
  const since = (await session.status())?.lastEvent ?? 0;
  const follower = await session.lab.spawnIn(
    other,
    ['nyxctl', 'events', '--follow', '--json', '--since', String(since - 1)],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  // Wait for the command to print the last old event, so that its startup time is not measured.
  if (follower.stdout) await once(follower.stdout, 'data');
  const reported = new Promise<number>((resolve) => {
    if (!follower.stdout) return;
    createInterface({ input: follower.stdout }).on('line', (line) => {
      const { kind, resource } = JSON.parse(line) as JournalEntry;
      if (kind === 'failover' && resource === 'res_mattermost') resolve(performance.now());
    });
  });
  const shown = shows(page, other);
  await session.lab.kill(active);
  const behindMs = (await shown) - (await reported);
  follower.kill();
  // Wait for `exit`, not `close`: the process inside the node keeps the streams open until the lab shuts down.
  await once(follower, 'exit');
  return behindMs;
}

/** Samples the CPU use of a node's manager and ring processes, in percent of one core. */
async function processorUse({ lab }: ClusterSession, node: string): Promise<{ manager: number; ring: number }> {
  const script =
    'm=$(pgrep -of "[n]yx-manager"); cut -d" " -f14,15 /proc/$m/stat /proc/$(cut -d" " -f4 /proc/$m/stat)/stat';
  const hundredths = async (): Promise<readonly number[]> =>
    (await lab.exec(node, ['sh', '-c', script])).stdout
      .trim()
      .split('\n')
      .map((line) => line.split(' ').reduce((sum, ticks) => sum + Number(ticks), 0));
  const before = await hundredths();
  await delay(WATCHED_S * 1000);
  const [manager = Number.NaN, ring = Number.NaN] = (await hundredths()).map(
    (after, index) => (after - (before[index] ?? 0)) / WATCHED_S,
  );
  return { manager, ring };
}

/**
 * Samples CPU use while many console pages are open. Each page is simulated by one connection to the live status
 * stream.
 */
async function useWithPages(session: ClusterSession, visitor: Visitor, node: string) {
  const { token } = await session.lab.api(node).createToken('pages', 'viewer');
  const url = await visitor.urlOf(node);
  const browsers = Array.from({ length: PAGES }, () => connect(url, { rejectUnauthorized: false }));
  for (const browser of browsers) {
    await once(browser.request({ ':path': '/api/v1/live?after=0', authorization: `Bearer ${token}` }).resume(), 'data');
  }
  const use = await processorUse(session, node);
  for (const browser of browsers) browser.destroy();
  return use;
}

await buildConsole();
await withOwnLab('console', async (directory) => {
  const session = await ClusterSession.begin(directory, { nodes: 2, fencingTakesSeconds: 0, owned: true });
  const visitor = await Visitor.begin(session);
  try {
    await untilWhole(session);
    const load = await firstLoads(visitor, session.nodes[0] ?? '');
    const active = await session.activeNode();
    const idle = session.nodes.find((name) => name !== active) ?? '';
    const percent = { alone: await processorUse(session, idle), withPages: await useWithPages(session, visitor, idle) };
    const behindEventsMs = await behindEvents(session, visitor);
    process.stdout.write(`${JSON.stringify({ ...load, behindEventsMs, percent })}\n`);
  } finally {
    await visitor.end();
    await session.end();
  }
});
process.exit(0);
