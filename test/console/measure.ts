/**
 * `pnpm bench:console`: how fast the console is, over a real cluster and with a real browser. Prints one JSON line: the bytes of the first load, how long a
 * processor that is four times slower takes until the page is of use, and how much later than `nyxctl events --follow` the page shows a failover.
 */
import { once } from 'node:events';
import type { Page } from 'playwright-core';
import { buildConsole } from '../../deploy/build/console.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { withOwnLab } from '../lab/ownership.ts';
import { Visitor } from './visitor.ts';

const SLOWER = 4;

/** What the page loads, compressed as it travels, and when the sentence stands there. */
async function firstLoad(
  visitor: Visitor,
  node: string,
): Promise<{ readonly bytes: number; readonly usableMs: number }> {
  const page = await visitor.enter(node);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Network.enable');
  await devtools.send('Network.setCacheDisabled', { cacheDisabled: true });
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: SLOWER });
  let bytes = 0;
  devtools.on('Network.loadingFinished', ({ encodedDataLength }) => {
    bytes += encodedDataLength;
  });
  const beganMs = performance.now();
  await page.reload({ waitUntil: 'commit' });
  await page.locator('.verdict h1').waitFor();
  const usableMs = performance.now() - beganMs;
  await page.waitForTimeout(1000);
  await page.context().close();
  return { bytes, usableMs };
}

const shows = (page: Page, node: string): Promise<number> =>
  page
    .getByRole('heading', { level: 1, name: `nyx-service runs on ${node}` })
    .waitFor()
    .then(() => performance.now());

/** How much later than the last step of the failover on the command line the page shows that the service runs again. */
async function behindEvents(session: ClusterSession, visitor: Visitor): Promise<number> {
  const active = await session.activeNode();
  const other = session.nodes.find((name) => name !== active) ?? '';
  const page = await visitor.enter(other);
  const since = (await session.status())?.lastEvent ?? 0;
  const follower = await session.lab.spawnIn(
    other,
    ['nyxctl', 'events', '--follow', '--json', '--since', String(since)],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const told = new Promise<number>((resolve) => {
    follower.stdout?.on('data', (text) => {
      if (String(text).includes('"message":"res_mattermost runs on')) resolve(performance.now());
    });
  });
  const shown = shows(page, other);
  await session.lab.kill(active);
  const behindMs = (await shown) - (await told);
  follower.kill();
  await once(follower, 'close');
  return behindMs;
}

await buildConsole();
await withOwnLab('console', async (directory) => {
  const session = await ClusterSession.begin(directory, { nodes: 2, fencingTakesSeconds: 0, owned: true });
  const visitor = await Visitor.begin(session);
  try {
    await session.untilServing();
    const load = await firstLoad(visitor, session.nodes[0] ?? '');
    const behindEventsMs = await behindEvents(session, visitor);
    process.stdout.write(`${JSON.stringify({ ...load, behindEventsMs })}\n`);
  } finally {
    await visitor.end();
    await session.end();
  }
});
process.exit(0);
