/**
 * `pnpm gen:pictures` takes the console screenshots for the documentation. It runs a lab cluster through a failover and
 * captures each screen in the light and dark themes, at desktop and phone width side by side.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { buildConsole } from '../../deploy/build/console.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { untilWhole } from '../lab/console-clusters.ts';
import { goTo, Visitor } from '../lab/console-visitor.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { findProgram } from '../lab/packages.ts';

const DIRECTORY = fileURLToPath(new URL('../../docs/console/', import.meta.url));
const HEIGHT = 900;
const WIDTHS = [1200, 390];
const MARGIN = 24;
const GROUNDS = { light: '#dedde4', dark: '#2b2c3d' } as const;

/** Navigates a page to the state that its screenshot should show. */
type Scene = (page: Page) => Promise<unknown>;

const at =
  (place: string, shows: string): Scene =>
  async (page) => {
    await goTo(page, place);
    await page.locator(shows).first().waitFor();
    await page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });
  };

const SCENES: Readonly<Record<string, Scene>> = {
  cluster: at('#/cluster', '.host'),
  incidents: at('#/incidents', '.incident[open] .timeline'),
  async try(page) {
    await at('#/simulate', '.trial')(page);
    await page.locator('.host:has([data-moves]) button').click();
    await page.locator('.answer').waitFor();
  },
  async configuration(page) {
    await at('#/configuration', '.cm-content')(page);
    await page.locator('.cm-content').focus();
    const line = page.locator('.cm-line', { hasText: 'cidr_netmask' });
    // The editor renders only the lines near the viewport, so scroll until the line exists.
    for (let step = 0; step < 10 && (await line.count()) === 0; step++) await page.keyboard.press('PageDown');
    await line.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    await line.getByText('ip', { exact: true }).click({ position: { x: 1, y: 4 } });
    await page.keyboard.insertText('iflabel: web, ');
    await page.locator('.follows li').first().waitFor();
    await page.keyboard.press('Control+Space');
    await page.locator('.cm-completionInfo').waitFor();
  },
  async health(page) {
    await at('#/health', '.curve')(page);
    await page.getByRole('button', { name: 'Test now' }).first().click();
    await page.locator('.outcome p').waitFor();
  },
  panel: at('#/cluster/resource/res_nginx', '.panel .properties'),
  async act(page) {
    await page.getByRole('button', { name: 'Move to' }).click();
    await page.locator('.consequences').waitFor();
  },
};

/** Combines screenshots side by side into one WebP image, using the browser as the encoder. */
async function sideBySide(easel: Page, shots: readonly Buffer[], ground: string): Promise<Buffer> {
  const images = shots.map(
    (shot) => `<img style="border-radius:16px" src="data:image/png;base64,${shot.toString('base64')}">`,
  );
  await easel.setContent(
    `<body style="margin:${MARGIN}px;display:flex;gap:${MARGIN}px;background:${ground}">${images.join('')}`,
  );
  const devtools = await easel.context().newCDPSession(easel);
  const { data } = await devtools.send('Page.captureScreenshot', { format: 'webp', quality: 70 });
  return Buffer.from(data, 'base64');
}

async function take(easel: Page, pages: readonly Page[], name: string, scene: Scene): Promise<void> {
  for (const page of pages) await scene(page);
  for (const colorScheme of ['light', 'dark'] as const) {
    const shots = pages.map(async (page) => {
      await page.emulateMedia({ colorScheme });
      await page.mouse.move(0, 0);
      await page.evaluate('scrollTo(0, 0)');
      return page.screenshot();
    });
    const picture = await sideBySide(easel, await Promise.all(shots), GROUNDS[colorScheme]);
    writeFileSync(`${DIRECTORY}${name}-${colorScheme}.webp`, picture);
  }
}

/** Gives the console something to show: a node attribute, a token, an alert recipient and a past failover. */
async function createHistory(session: ClusterSession): Promise<void> {
  await untilWhole(session);
  const active = await session.activeNode();
  await session.nyxctl(active, 'node', 'set', active, 'attributes.rack=left');
  await session.nyxctl(active, 'token', 'create', 'prometheus');
  const { stdout: document } = await session.nyxctl(active, 'config', 'show');
  const alerts = 'alerts:\n  chat: { to: mattermost, webhook: { secret: mattermost } }\n';
  await session.lab.exec(active, ['nyxctl', 'config', 'apply', '-'], document + alerts);
  await session.lab.kill(active);
  // Wait until the outage's downtime has been recorded, so that the console shows a completed incident.
  await waitFor('the end of the outage', DEADLINE_MS, async () =>
    (await session.eventsAfter(0)).some(({ kind }) => kind === 'service-back'),
  );
  await session.lab.start(active);
  await untilWhole(session);
}

async function takeAll(session: ClusterSession, visitor: Visitor): Promise<void> {
  const viewport = { width: WIDTHS.reduce((sum, width) => sum + width + MARGIN, MARGIN), height: HEIGHT + 2 * MARGIN };
  const easel = await (await visitor.browse({ viewport })).newPage();
  const active = await session.activeNode();
  const other = session.nodes.find((node) => node !== active) ?? '';
  const enter = async (node: string, locale = 'en-GB'): Promise<readonly Page[]> => {
    const entered: Page[] = [];
    for (const width of WIDTHS) {
      entered.push(await visitor.enter(node, { viewport: { width, height: HEIGHT }, reducedMotion: 'reduce', locale }));
    }
    return entered;
  };
  const pages = await enter(other);
  for (const [name, scene] of Object.entries(SCENES)) await take(easel, pages, name, scene);
  for (const page of pages) await page.getByRole('button', { name: 'Cancel' }).click();
  const japanese = await enter(other, 'ja');
  await take(easel, japanese, 'japanese', at('#/health', '.curve'));
  for (const page of japanese) await page.close();
  const orphans = await enter(active);
  const knowsAddresses = "performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/addresses'))";
  for (const page of orphans)
    await waitFor('the addresses of the other node', DEADLINE_MS, () => page.evaluate<boolean>(knowsAddresses));
  // Break fencing so that the outage lasts long enough for a screenshot.
  await session.lab.request({ command: 'fencing', works: false });
  await session.lab.kill(active);
  await take(easel, pages, 'outage', at('#/cluster', '.clock'));
  await take(easel, orphans, 'old', (page) => page.locator('.old').waitFor());
  await take(easel, pages, 'sign-in', async (page) => {
    await page.locator('.own summary').click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByLabel('Password').waitFor();
  });
}

// Without a Japanese font, the browser would silently draw empty boxes.
const fontList = findProgram('fc-list');
if (fontList === null || execFileSync(fontList, [':lang=ja']).length === 0)
  throw new Error('No Japanese font is installed. Run: apt install fonts-ipafont-gothic');
await buildConsole();
mkdirSync(DIRECTORY, { recursive: true });
await withOwnLab('pictures', async (directory) => {
  const session = await ClusterSession.begin(directory, { nodes: 2, fencingTakesSeconds: 0, owned: true });
  const visitor = await Visitor.begin(session);
  try {
    await createHistory(session);
    await takeAll(session, visitor);
  } finally {
    await visitor.end();
    await session.end();
  }
});
process.exit(0);
