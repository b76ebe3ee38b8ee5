/** The console in a real browser over a real cluster: what people see of it, and what they can do from there. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { buildConsole } from '../../deploy/build/console.ts';
import { Visitor } from '../console/visitor.ts';
import { findProgram } from '../lab/packages.ts';
import { otherThan, useCluster } from './bed.ts';
import { canMakeNodes } from './permission.ts';

const hasBrowser = findProgram('chromium') !== null;
if (!hasBrowser) process.stderr.write('the tests of the console are skipped: chromium is not installed\n');

/** What each screen has once it is there. */
const CONTENT = {
  cluster: '.host',
  stories: '.story',
  try: '.trial td[data-tone="good"]',
  configuration: '.cm-content',
  health: '.facts',
} as const;
const SCREENS = ['cluster', 'stories', 'try', 'configuration', 'health'] as const;
const PATIENCE_MS = 30_000;
const PHONE = { viewport: { width: 390, height: 844 } };

/** Opens what can be done with a node or resource, and begins one of it. */
async function ask(page: Page, panel: string, act: string): Promise<void> {
  await page.goto(new URL(`#/cluster/${panel}`, page.url()).href);
  await page.getByRole('complementary').getByRole('button', { name: act }).click();
}

const confirm = (page: Page, act: string): Promise<void> =>
  page.getByRole('dialog').getByRole('button', { name: act }).click();

describe.skipIf(!canMakeNodes || !hasBrowser)('the console', () => {
  beforeAll(() => buildConsole());
  const cluster = useCluster();
  let visitor: Visitor;
  beforeAll(async () => {
    visitor = await Visitor.begin(cluster());
  });
  afterAll(() => visitor?.end());

  const says = (page: Page, sentence: string): Promise<void> =>
    page.getByRole('heading', { level: 1, name: sentence }).waitFor();

  const tryWith = async (page: Page, password: string): Promise<void> => {
    await page.getByLabel('Name').fill('alice');
    await page.getByLabel('Password').fill(password);
    await page.getByRole('button', { name: 'Sign in' }).click();
  };

  it('lets in whoever knows the password, at any node, and offers a reader nothing to change', async () => {
    const [first = '', second = ''] = cluster().nodes;
    await cluster().lab.exec(first, ['nyxctl', 'passwd', 'alice', '--scope', 'read'], 'correct horse battery\n');
    const page = await visitor.open(await visitor.browse(), second);
    await tryWith(page, 'correct horse battery');
    await page.getByText('All is well').waitFor();
    await page.goto(new URL('#/cluster/resource/res_nginx', page.url()).href);
    await page.getByRole('complementary').getByText('Agent').waitFor();
    expect(await page.getByRole('button', { name: 'Stop' }).count()).toBe(0);
    await page.getByText('alice', { exact: true }).click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.getByLabel('Password').waitFor();
    await page.context().close();
  });

  it.each([
    ['light', {}],
    ['dark, on a phone', { ...PHONE, colorScheme: 'dark' }],
  ] as const)('has no barrier, no error and nothing beside the page: %s', async (_, options) => {
    const page = await visitor.enter(cluster().nodes[0] ?? '', { ...options, reducedMotion: 'reduce' });
    for (const screen of SCREENS) {
      await page.locator(`nav a[href="#/${screen}"]`).click();
      await page.locator(CONTENT[screen]).first().waitFor();
      expect([screen, await visitor.barriersOf(page)]).toEqual([screen, []]);
      const overflow = await page.evaluate<number>('document.documentElement.scrollWidth - innerWidth');
      expect([screen, overflow > 0]).toEqual([screen, false]);
    }
    expect(visitor.complaints).toEqual([]);
    await page.context().close();
  });

  it('stops and starts a service, and moves it off a node and back', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const page = await visitor.enter(active);
    await ask(page, 'resource/res_nginx', 'Stop');
    const stop = page.getByRole('dialog').getByRole('button', { name: 'Stop' });
    expect(await stop.isDisabled()).toBe(true);
    await page.getByLabel('Type nyx-service to confirm').fill('nyx-service');
    await stop.click();
    await says(page, 'nyx-service is kept stopped');
    await ask(page, 'resource/res_nginx', 'Start');
    await confirm(page, 'Start');
    await says(page, `nyx-service runs on ${active}`);

    await ask(page, `node/${active}`, 'Stand by');
    await page.getByRole('dialog').getByText('move res_nginx').waitFor();
    await confirm(page, 'Stand by');
    await says(page, `nyx-service runs on ${otherThan(session, active)}`);
    await ask(page, `node/${active}`, 'Allow again');
    await confirm(page, 'Allow again');
    await page.getByText('All is well').waitFor();
  });

  it('shows what a change of the configuration would do, makes it, and takes it back', async () => {
    const session = cluster();
    const page = await visitor.enter(session.nodes[0] ?? '');
    await page.locator('nav a[href="#/configuration"]').click();
    const text = page.locator('.cm-content');
    await text.getByText('res_nginx:').click();
    const version = (): Promise<string | null> => page.locator('.screen-head p').textContent();
    const before = await version();
    const apply = page.getByRole('button', { name: 'Put in force' });
    // A mistake is told where it is, and cannot be put in force.
    await page.keyboard.press('End');
    await page.keyboard.type(' nonsense');
    await page.locator('.follows li[data-tone="bad"]').first().waitFor();
    expect(await apply.isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'Back to what is in force' }).click();
    await page.keyboard.press('Control+End');
    await text.focus();
    await page.keyboard.press('Control+End');
    await page.keyboard.type('\n# looked at in the browser');
    await apply.and(page.locator(':enabled')).click();
    await expect.poll(version, { timeout: PATIENCE_MS }).not.toBe(before);
    const changed = await version();
    await page.getByRole('button', { name: 'Take into the editor' }).last().click();
    await apply.and(page.locator(':enabled')).click();
    await expect.poll(version, { timeout: PATIENCE_MS }).not.toBe(changed);
  });

  it('signs in by a link that is opened where the page is already, and keeps nothing of it', async () => {
    const [node = ''] = cluster().nodes;
    await (await visitor.enter(node)).context().close();
    const page = await visitor.open(await visitor.browse(), node);
    await page.getByLabel('Password').waitFor();
    const { stdout } = await cluster().nyxctl(node, 'console', '--json');
    const { hash } = new URL(JSON.parse(stdout).url);
    await page.evaluate(`location.hash = '${hash}'`);
    await page.locator('.verdict').waitFor();
    expect(page.url()).not.toContain(hash);
    // Anybody can make a link that signs nobody in; it signs nobody out either.
    const refused = page.waitForResponse((answer) => answer.status() === 401);
    await page.evaluate("location.hash = '#code=made-up'");
    await refused;
    await page.locator('.verdict').waitFor();
    visitor.complaints.length = 0;
    await page.context().close();
  });

  it('opens at addresses that mean nothing', async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    for (const place of ['#/%', '#/cluster/node/%E0%A4%A', '#/nowhere/node/nobody']) {
      const other = await visitor.open(page.context(), cluster().nodes[0] ?? '', place);
      await other.locator('.verdict').waitFor();
    }
    expect(visitor.complaints).toEqual([]);
    await page.context().close();
  });

  it('shows what a program says as text, however odd and long, and what nobody would see in a document', async () => {
    const session = cluster();
    const [node = ''] = session.nodes;
    const said = `<img src=x> \u202eturned \u200b${'W'.repeat(300)}`;
    const script = `#!/bin/sh\ncase $1 in start) echo '${said}' >&2; exit 1;; status) exit 3;; esac\n`;
    for (const each of session.nodes)
      await session.lab.exec(each, ['sh', '-c', 'cat >/etc/init.d/odd; chmod 755 /etc/init.d/odd'], script);
    onTestFinished(async () => {
      await session.nyxctl(node, 'resource', 'remove', 'odd');
    });
    await session.nyxctl(node, 'resource', 'add', 'odd', 'lsb:odd');
    const { stdout: before } = await session.nyxctl(node, 'config', 'show');
    await session.lab.exec(node, ['nyxctl', 'config', 'apply', '-'], `${before}\n# \u202eturned\n`);
    const page = await visitor.enter(node, { ...PHONE, reducedMotion: 'reduce' });
    for (const place of ['#/cluster', '#/cluster/resource/odd', '#/stories']) {
      await page.goto(new URL(place, page.url()).href);
      // What is folded away counts too.
      await page.getByText('<img src=x>').first().waitFor({ state: 'attached' });
      expect(await page.evaluate('document.body.innerText')).not.toMatch(/[\u200b\u202e]/);
      expect([place, await page.evaluate('document.documentElement.scrollWidth - innerWidth')]).toEqual([place, 0]);
    }
    await page.goto(new URL('#/configuration', page.url()).href);
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+End');
    await page.locator('.cm-specialChar').waitFor();
    await page.context().close();
  });

  it('loads in eight tabs at once', async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    const others = await Promise.all(
      Array.from({ length: 7 }, () => visitor.open(page.context(), cluster().nodes[0] ?? '')),
    );
    for (const tab of [page, ...others]) await tab.getByText('All is well').waitFor();
    await page.context().close();
  });

  it('has both sides of a cut side by side, as long as nobody can be isolated', async () => {
    const session = cluster();
    const [node = '', peer = ''] = session.nodes;
    const page = await visitor.enter(node);
    await session.lab.request({ command: 'fencing', works: false });
    const fault = { node, peer, networks: ['link-0', 'link-1'], percent: 100, oneWay: false } as const;
    await session.lab.request({ command: 'fault', ...fault });
    await page.getByRole('heading', { name: 'The nodes believe different things' }).waitFor();
    expect(await page.locator('.beliefs th[scope="col"]').allTextContents()).toEqual([
      `as ${node} sees it`,
      `as ${peer} sees it`,
    ]);
    await session.lab.heal();
    // An isolation that is still wanted would strike a node that has just come back.
    await session.untilServing();
    await session.lab.request({ command: 'fencing', works: true });
  });

  it('shows a failover as it happens, and says when the host that it asks is dead', async () => {
    const session = cluster();
    await session.untilServing();
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const [watching, orphaned] = [await visitor.enter(other), await visitor.enter(active)];
    await session.lab.kill(active);
    await says(watching, `nyx-service runs on ${other}`);
    await watching.getByText('isolated', { exact: true }).first().waitFor();
    const old = orphaned.getByRole('alert');
    await old.getByText(`${active} has not answered for`).waitFor();
    expect(await old.getByRole('link', { name: other }).count()).toBe(1);
    await session.bringBack(active);
    await orphaned.getByRole('alert').waitFor({ state: 'detached' });
    await orphaned.getByText('All is well').waitFor();
  });

  // The last one: for a minute nobody from there signs in at that node.
  it('holds off whoever guesses', async () => {
    const page = await visitor.open(await visitor.browse(), cluster().nodes[0] ?? '');
    for (let guess = 0; guess < 11; guess++) {
      await tryWith(page, `guess number ${guess}`);
      await page.getByRole('alert').waitFor();
      await page.getByRole('button', { name: 'Sign in', disabled: false }).waitFor();
    }
    expect(await page.getByRole('alert').textContent()).toContain('Too many');
  });
});
