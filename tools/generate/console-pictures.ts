/**
 * `pnpm gen pictures [--review DIRECTORY] [CLUSTER...]` takes the console screenshots for the documentation. It runs each
 * test cluster through a failover whose fencing fails at first.
 *
 * With `--review`, it also writes a contact sheet of every scene in both languages, themes and widths, and exits with 1
 * if any of them has an accessibility violation or scrolls sideways.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { OUTAGE_SCENES, SCENES, type Scene } from '../lab/clients/console-scenes.ts';
import { Visitor } from '../lab/clients/console-visitor.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { CONSOLE_CLUSTERS, untilWhole } from '../lab/console-clusters.ts';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { findProgram } from '../lab/packages.ts';

const DIRECTORY = join(import.meta.dirname, '../../docs/console');
const HEIGHT = 900;
const WIDTHS = [1366, 390];
const MARGIN = 24;
const BACKGROUNDS = { light: '#dedde4', dark: '#2b2c3d' } as const;
const LOCALES = ['en-GB', 'ja'];

/** The file names of the pictures in the documentation, by cluster, scene and locale. */
const DOCUMENTED: Readonly<Record<string, string>> = {
  'simple configuration en-GB': 'configuration',
  'simple health en-GB': 'health',
  'simple stale en-GB': 'old',
  'simple sign-in en-GB': 'sign-in',
  'reference cluster en-GB': 'cluster',
  'reference cluster ja': 'japanese',
  'reference incidents en-GB': 'incidents',
  'reference simulate en-GB': 'try',
  'reference panel en-GB': 'panel',
  'reference action en-GB': 'act',
  'reference outage en-GB': 'outage',
  'large cluster en-GB': 'large',
  'large form en-GB': 'form',
  'large recovery en-GB': 'recovery',
};

const {
  values: { review },
  positionals,
} = parseArgs({ options: { review: { type: 'string' } }, allowPositionals: true });

interface Studio {
  readonly cluster: string;
  readonly visitor: Visitor;
  /** An empty page that combines and encodes the screenshots. */
  readonly canvas: Page;
}

/** Combines screenshots into one image with `pairs` desktop and phone pairs in each row. */
async function combine(
  canvas: Page,
  shots: readonly Buffer[],
  pairs: number,
  background: string,
  format: 'webp' | 'png',
) {
  const width = MARGIN + pairs * WIDTHS.reduce((sum, each) => sum + each + MARGIN, 0);
  await canvas.setViewportSize({ width, height: MARGIN + (shots.length / WIDTHS.length / pairs) * (HEIGHT + MARGIN) });
  const images = shots.map(
    (shot) => `<img style="border-radius:16px" src="data:image/png;base64,${shot.toString('base64')}">`,
  );
  await canvas.setContent(
    `<body style="margin:${MARGIN}px;display:flex;flex-wrap:wrap;gap:${MARGIN}px;background:${background}">${images.join('')}`,
  );
  const devtools = await canvas.context().newCDPSession(canvas);
  return Buffer.from((await devtools.send('Page.captureScreenshot', { format, quality: 70 })).data, 'base64');
}

async function shoot({ visitor }: Studio, page: Page, label: string): Promise<readonly Buffer[]> {
  const shots: Buffer[] = [];
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: HEIGHT });
    await page.evaluate('scrollTo(0, 0)');
    shots.push(await page.screenshot());
    for (const barrier of review ? await visitor.barriersOf(page) : []) {
      process.stderr.write(`${label} ${width}: ${barrier}\n`);
      process.exitCode = 1;
    }
  }
  return shots;
}

/** `pages` has one page for each of the locales. */
async function take(studio: Studio, pages: readonly Page[], scenes: Readonly<Record<string, Scene>>): Promise<void> {
  const { cluster, canvas } = studio;
  for (const [name, scene] of Object.entries(scenes)) {
    const sheet: Buffer[] = [];
    for (const [index, page] of pages.entries()) {
      const label = `${cluster} ${name} ${LOCALES[index]}`;
      const file = DOCUMENTED[label];
      if (!file && !review) continue;
      await scene(page);
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        const shots = await shoot(studio, page, `${label} ${colorScheme}`);
        sheet.push(...shots);
        const picture = file && (await combine(canvas, shots, 1, BACKGROUNDS[colorScheme], 'webp'));
        if (picture) writeFileSync(join(DIRECTORY, `${file}-${colorScheme}.webp`), picture);
      }
    }
    if (review) writeFileSync(join(review, `${cluster}-${name}.png`), await combine(canvas, sheet, 2, 'gray', 'png'));
  }
}

/** Gives the console something to show, and moves the web server to `nyx-primary`, which is going to fail. */
async function prepare(session: ClusterSession): Promise<void> {
  await untilWhole(session);
  for (const command of [
    ['node', 'set', 'nyx-primary', 'attributes.rack=left'],
    ['token', 'create', 'prometheus'],
    ['alert', 'add', 'chat', 'mattermost', 'webhook={ secret: mattermost }'],
    ['move', 'res_nginx', 'nyx-primary'],
  ]) {
    const { status, stderr } = await session.nyxctl('nyx-primary', ...command);
    if (status !== 0) throw new Error(stderr);
  }
}

async function takeAll(session: ClusterSession, studio: Studio): Promise<void> {
  const enter = async (node: string): Promise<readonly Page[]> => {
    const entered: Page[] = [];
    for (const locale of LOCALES) entered.push(await studio.visitor.enter(node, { reducedMotion: 'reduce', locale }));
    return entered;
  };
  const [pages, orphans] = [await enter('nyx-secondary'), await enter('nyx-primary')];
  const knowsAddresses = "performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/addresses'))";
  for (const page of orphans)
    await waitFor('the addresses of the other nodes', DEADLINE_MS, () => page.evaluate<boolean>(knowsAddresses));
  await session.lab.request({ command: 'fencing', works: false });
  await session.lab.kill('nyx-primary');
  await take(studio, orphans, { stale: (page) => page.locator('.old').waitFor() });
  for (const page of orphans) await page.close();
  await take(studio, pages, OUTAGE_SCENES);
  await session.nyxctl('nyx-secondary', 'recover', '--confirm=nyx-primary', '--reason', 'checked in the server room');
  await session.lab.request({ command: 'fencing', works: true });
  await session.lab.start('nyx-primary');
  await untilWhole(session);
  await session.untilStatus('no problem but a pinned service', 3 * DEADLINE_MS, ({ verdict }) =>
    verdict.problems.every(({ id }) => id.startsWith('failover')),
  );
  await take(studio, pages, SCENES);
  await session.nyxctl('nyx-secondary', 'user', 'sign-out', 'hacluster');
  await take(studio, pages, { 'sign-in': (page) => page.locator('[type="password"]').waitFor() });
}

// Without a Japanese font, the browser would silently draw empty boxes.
const fontList = findProgram('fc-list');
if (fontList === null || execFileSync(fontList, [':lang=ja']).length === 0)
  throw new Error('No Japanese font is installed. Run: apt install fonts-noto-cjk');
const unknown = positionals.find((name) => !Object.hasOwn(CONSOLE_CLUSTERS, name));
if (unknown) throw new Error(`Unknown cluster ${unknown}. Choose from: ${Object.keys(CONSOLE_CLUSTERS).join(', ')}`);
if (review) mkdirSync(review, { recursive: true });
const installed = await layOutInstalled();
for (const [cluster, options] of Object.entries(CONSOLE_CLUSTERS)) {
  if (positionals.length > 0 && !positionals.includes(cluster)) continue;
  await withOwnLab('pictures', async (directory) => {
    const session = await ClusterSession.begin(directory, {
      ...options,
      installed,
      fencingTakesSeconds: 0,
      owned: true,
    });
    await session.watch.end();
    const visitor = await Visitor.begin(session);
    try {
      await prepare(session);
      await takeAll(session, { cluster, visitor, canvas: await (await visitor.browse()).newPage() });
    } finally {
      await visitor.end();
      await session.end();
    }
  });
}
process.exit();
