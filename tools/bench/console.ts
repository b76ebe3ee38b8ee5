/**
 * `pnpm bench:console`: how fast the console is, over a real cluster and with a real browser. Prints one JSON line: the bytes of the first load, how long a
 * processor that is four times slower takes until the page is of use, how much later than `nyxctl events --follow` the page shows a failover,
 * and what open pages cost a node.
 */
import { once } from 'node:events';
import { connect } from 'node:http2';
import { setTimeout as delay } from 'node:timers/promises';
import type { BrowserContext, Page } from 'playwright-core';
import { buildConsole } from '../../deploy/build/console.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { untilWhole, Visitor } from '../lab/console-visitor.ts';
import { withOwnLab } from '../lab/ownership.ts';

const SLOWER = 4;
const LOADS = 7;
/** By then a window or a page has done all that it does unasked. */
const SETTLED_MS = 2500;
const PAGES = 50;
const WATCHED_S = 40;

/** Notes by the page's own clock when the frame with the sentence has been drawn. Asking from outside would take the time that is measured. */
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

/** Has a browser that knows nothing but the session load the page, or `instead` of it: how much travels, and when the sentence stands there. */
async function firstLoad(visitor: Visitor, url: string, storageState: Storage, instead?: string): Promise<Load> {
  const context = await visitor.browse({ storageState });
  const page = await context.newPage();
  await page.addInitScript(STOPWATCH);
  if (instead !== undefined)
    await page.route(url, (route) => route.fulfill({ contentType: 'text/html', body: instead }));
  // A new window is busy with itself at first.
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

/** The most bytes of some first loads, and their times in order. In turn with them a page of one sentence, which is what the browser takes by itself. */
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

/** How much later than the last step of the failover on the command line the page shows that the service runs again. */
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
  // The last entry of before shows that it follows: its start is no part of what is compared.
  if (follower.stdout) await once(follower.stdout, 'data');
  const told = new Promise<number>((resolve) => {
    follower.stdout?.on('data', (text) => {
      if (String(text).includes('"message":"res_mattermost runs on')) resolve(performance.now());
    });
  });
  const shown = shows(page, other);
  await session.lab.kill(active);
  const behindMs = (await shown) - (await told);
  follower.kill();
  // Not its streams: what was begun inside the node keeps them until the lab ends.
  await once(follower, 'exit');
  return behindMs;
}

/** The percent of a core that the manager and the ring of a node use for a while. */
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

/** The same while pages are open: each is a connection of its own with the stream that the first screen lives on. */
async function useWithPages(session: ClusterSession, visitor: Visitor, node: string) {
  const { token } = await session.lab.api(node).createToken('pages', 'read');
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
