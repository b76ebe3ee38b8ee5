/**
 * `pnpm gen:pictures`: runs a cluster in the lab, lets its active node die, and takes the pictures of the console that the documentation shows.
 */
import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { buildConsole } from '../../deploy/build/console.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { Visitor } from './visitor.ts';

const DIRECTORY = fileURLToPath(new URL('../../docs/console/', import.meta.url));
const DARK = { colorScheme: 'dark' } as const;
const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2 } as const;

interface Picture {
  readonly name: string;
  readonly screen: string;
  readonly options: BrowserContextOptions;
  /** What is there once the screen is. */
  readonly shows: string;
  readonly act?: (page: Page) => Promise<void>;
}

const PICTURES: readonly Picture[] = [
  { name: 'cluster', screen: 'cluster', options: {}, shows: '.host' },
  { name: 'cluster-dark', screen: 'cluster', options: DARK, shows: '.host' },
  { name: 'cluster-phone', screen: 'cluster', options: PHONE, shows: '.host' },
  { name: 'stories', screen: 'stories', options: {}, shows: 'details[open] .tape' },
  {
    name: 'try',
    screen: 'try',
    options: DARK,
    shows: '.trial td[data-tone="good"]',
    act: async (page) => {
      await page.locator('.trial th button').nth(1).click();
      await page.locator('.answer').waitFor();
    },
  },
  { name: 'configuration', screen: 'configuration', options: {}, shows: '.cm-content' },
  { name: 'health', screen: 'health', options: DARK, shows: '.facts' },
];

async function take(visitor: Visitor, node: string, { name, screen, options, shows, act }: Picture): Promise<void> {
  const page = await visitor.enter(node, { ...options, reducedMotion: 'reduce' });
  await page.goto(new URL(`#/${screen}`, page.url()).href);
  await page.locator(shows).first().waitFor();
  await act?.(page);
  await page.screenshot({ path: `${DIRECTORY}${name}.png` });
  await page.context().close();
}

await buildConsole();
mkdirSync(DIRECTORY, { recursive: true });
await withOwnLab('pictures', async (directory) => {
  const session = await ClusterSession.begin(directory, { nodes: 2, fencingTakesSeconds: 0, owned: true });
  const visitor = await Visitor.begin(session);
  try {
    await session.untilServing();
    const active = await session.activeNode();
    await session.lab.kill(active);
    await session.untilStatus('the service on the other node', DEADLINE_MS, ({ resources }) =>
      resources.every(({ state, node }) => state === 'started' && node !== active),
    );
    await session.bringBack(active);
    // The story of an outage is whole once it is known how long clients were without.
    const isOver = async (): Promise<boolean> =>
      (await session.eventsAfter(0)).some(({ kind }) => kind === 'service-back');
    await waitFor('the end of the outage', DEADLINE_MS, isOver);
    for (const picture of PICTURES) await take(visitor, session.nodes[0] ?? '', picture);
  } finally {
    await visitor.end();
    await session.end();
  }
});
process.exit(0);
