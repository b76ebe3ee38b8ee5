/** Tests the web console in a real browser against a real cluster. */
import { mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { goTo, Visitor } from '../../../tools/lab/clients/console-visitor.ts';
import { type ClusterSession, isServing } from '../../../tools/lab/cluster-session.ts';
import { untilWhole } from '../../../tools/lab/console-clusters.ts';
import { canBrowse, confirmDialog, expectAccessibleScenes, pressInPanel } from '../support/console-fixture.ts';
import { beginCluster, DEADLINE_MS, otherThan, outputOf, saveLogsOfFailedLab } from '../support/lab-fixture.ts';

/** For each screen, a selector that matches once the screen has loaded. */
const CONTENT = {
  cluster: '.host',
  incidents: '.incident',
  simulate: '.trial td[data-tone="good"]',
  configuration: '.cm-content',
  health: '.curve',
} as const;
const SCREENS = ['cluster', 'incidents', 'simulate', 'configuration', 'health'] as const;
const PHONE = { viewport: { width: 390, height: 844 } };
const LOOKS = [
  ['light', {}],
  ['dark, on a phone', { ...PHONE, colorScheme: 'dark' }],
] as const;
/** Longer than the waits inside a test, so that a failure reports which wait timed out. */
const TEST_MS = 4 * DEADLINE_MS;

async function openScreen(page: Page, screen: (typeof SCREENS)[number]): Promise<void> {
  const link = `nav a[href="#/${screen}"]`;
  // Use the keyboard: the stale-data banner can appear or disappear and move the link away from the mouse pointer.
  await page.locator(link).press('Enter');
  // Wait for the navigation first, because the previous screen may match the same content selector.
  await page.locator(`${link}[aria-current]`).waitFor();
  await page.locator(CONTENT[screen]).first().waitFor();
}

async function signOut(page: Page): Promise<void> {
  await page.locator('.own summary').click();
  await page.getByRole('button', { name: 'Sign out', exact: true }).click();
  await page.getByLabel('Password').waitFor();
}

/** True if every node reports a running service and no problem with a code. */
async function isHealthy(session: ClusterSession): Promise<boolean> {
  const well = (await session.statuses()).filter(
    (status) => isServing(status) && status.verdict.problems.every(({ code }) => !code),
  );
  return well.length === session.nodes.length;
}

/** Applies an edited configuration. Returns a function that restores the previous one. */
async function change({ lab, nodes }: ClusterSession, edit: (document: string) => string) {
  const api = lab.api(nodes[0] ?? '');
  const { document: before } = await api.configuration();
  const configure = (document: string) => api.configure({ document, origin: 'the test' }, { timeoutMs: DEADLINE_MS });
  await configure(edit(before));
  return () => configure(before);
}

describe.skipIf(!canBrowse)('the console', { timeout: TEST_MS }, () => {
  let running: ClusterSession | null = null;
  let visitor: Visitor;
  const cluster = (): ClusterSession => running ?? expect.unreachable('the cluster is not up');
  const parent = join(tmpdir(), `nyx-console-test-${process.pid}`);
  const takeDown = async (): Promise<void> => {
    const session = running;
    running = null;
    await visitor?.end();
    await session?.end();
    rmSync(parent, { recursive: true, force: true });
  };
  beforeEach(async () => {
    if (running !== null && (await isHealthy(running))) return;
    await takeDown();
    mkdirSync(parent, { recursive: true });
    running = await beginCluster(parent);
    // No test here measures downtime, and the client's 100 requests per second take processor time from the browser.
    await running.watch.end();
    visitor = await Visitor.begin(running);
    await untilWhole(running);
  }, TEST_MS);
  // A failed test leaves the cluster in an unknown state, so the next test gets a new cluster.
  afterEach(({ task }) => (task.result?.state === 'fail' ? takeDown() : visitor.closePages()));
  afterAll(takeDown);
  saveLogsOfFailedLab(parent);

  const isWell = async (page: Page): Promise<void> => {
    const verdict = page.locator('.verdict', { hasText: 'Healthy' });
    await verdict.getByText(/fails now, nyx-\w+ takes over/).waitFor();
  };

  const says = (page: Page, sentence: string): Promise<void> =>
    page.getByRole('heading', { level: 1, name: sentence }).waitFor();

  const tryWith = async (page: Page, password: string): Promise<void> => {
    await page.getByLabel('Name').fill('alice');
    await page.getByLabel('Password').fill(password);
    await page.getByRole('button', { name: 'Sign in' }).click();
  };

  it('accepts the right password on any node, and offers only the actions of the role', async () => {
    const [first = '', second = ''] = cluster().nodes;
    await cluster().lab.exec(first, ['nyxctl', 'user', 'add', 'alice', '--role', 'viewer'], 'correct horse battery\n');
    const page = await visitor.open(await visitor.browse(), second);
    await tryWith(page, 'a wrong guess');
    await page.getByRole('alert').waitFor();
    await tryWith(page, 'correct horse battery');
    await isWell(page);
    await goTo(page, '#/cluster/resource/res_nginx');
    await page.getByRole('complementary').getByText('Agent', { exact: true }).waitFor();
    expect(await page.getByRole('button', { name: 'Stop' }).count()).toBe(0);
    await signOut(page);
    await cluster().lab.api(second).setRole('alice', 'operator');
    await tryWith(page, 'correct horse battery');
    await page.getByRole('button', { name: 'Stop' }).waitFor();
    expect(await page.getByRole('button', { name: /^(Add|Edit)/ }).count()).toBe(0);
    await goTo(page, `#/cluster/node/${first}`);
    const panel = page.getByRole('complementary');
    await panel.getByRole('button', { name: 'standby' }).waitFor();
    expect(await panel.getByRole('button', { name: 'Fence' }).count()).toBe(0);
  });

  it('is accessible on every screen', () => expectAccessibleScenes(visitor, {}));

  it.each(LOOKS)('has an accessible sign-in form: %s', async (_, options) => {
    const page = await visitor.open(await visitor.browse({ ...options, reducedMotion: 'reduce' }), 'nyx-primary');
    await page.getByLabel('Password').waitFor();
    expect(await visitor.barriersOf(page)).toEqual([]);
  });

  it('stops and starts a service', async () => {
    const session = cluster();
    const page = await visitor.enter(session.nodes[0] ?? '');
    await pressInPanel(page, 'resource/res_nginx', 'Restart');
    await page.getByRole('dialog').getByText('stop res_nginx').first().waitFor();
    await page.keyboard.press('Escape');
    await page.locator('dialog[data-weight]').waitFor({ state: 'detached' });
    await pressInPanel(page, 'resource/nyx-service', 'Stop');
    const stop = page.getByRole('dialog').getByRole('button', { name: 'Stop' });
    expect(await stop.isDisabled()).toBe(true);
    await page.getByLabel('Type nyx-service to confirm').fill('nyx-service');
    await confirmDialog(page, 'Stop');
    await says(page, 'nyx-service is stopped');
    await session.untilStatus('the end of the stop', DEADLINE_MS, ({ settled }) => settled);
    await pressInPanel(page, 'resource/res_nginx', 'Start');
    await confirmDialog(page, 'Start', 'start res_nginx');
    // After being stopped, the service may start on either node, so look up the active node again.
    await untilWhole(session);
    const active = await session.activeNode();
    await says(page, `nyx-service is running on ${active}`);
    await isWell(page);
  });

  it('ends maintenance mode for one group member, and keeps the explanation in its panel up to date', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const page = await visitor.enter(active);
    await session.nyxctl(active, 'maintenance', 'on', 'res_nginx');
    await says(page, 'res_nginx is in maintenance');
    await pressInPanel(page, 'resource/res_nginx', 'End maintenance');
    await confirmDialog(page, 'End maintenance');
    await isWell(page);
    const idle = otherThan(session, active);
    const panelSays = (text: string) => page.getByRole('complementary').getByText(text).first().waitFor();
    await panelSays(`its constraints allow a failover to ${idle}`);
    await session.nyxctl(active, 'standby', idle);
    await panelSays('cannot fail over to any other node');
    await session.nyxctl(active, 'unstandby', idle);
    await panelSays(`its constraints allow a failover to ${idle}`);
  });

  it('simulates the failure of the active node, even if the first requests are lost', async () => {
    const active = await cluster().activeNode();
    const page = await visitor.enter(active);
    await page.route(/\/api\/v1\/what-if$/, (route) => route.abort(), { times: 2 });
    await goTo(page, '#/simulate');
    await page.getByRole('button', { name: `${active} fails` }).click();
    await page.locator('.answer').getByText(`move res_nginx from ${active}`).waitFor();
  });

  it('predicts no failover from a node that cannot be fenced', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const undo = await change(session, (document) =>
      document.replace(new RegExp(`(power-${active}: .* ip: )\\S+`), '$1/run/nobody'),
    );
    const page = await visitor.enter(active);
    await page.locator('.verdict[data-state="no-redundancy"]').waitFor();
    await goTo(page, '#/simulate');
    await page.getByRole('row', { name: `${active} fails nyx-service would stop` }).waitFor();
    await page.getByRole('button', { name: `${active} fails` }).click();
    await page.locator('.trial').getByText(`currently cannot fence ${active}`).waitFor();
    await undo();
    await page.getByRole('row', { name: `${active} fails brief outage` }).waitFor();
  });

  it('previews a configuration change, applies it and reverts it', async () => {
    const session = cluster();
    const page = await visitor.enter(session.nodes[0] ?? '');
    await page.locator('nav a[href="#/configuration"]').click();
    const text = page.locator('.cm-content');
    await text.getByText('nodes:').click();
    const version = (): Promise<string | null> => page.locator('.screen-head p').textContent();
    const before = await version();
    const apply = page.getByRole('button', { name: 'Apply' });
    // Make the configuration invalid in the editor. The console must show a validation error and refuse to apply it.
    await page.keyboard.press('End');
    await page.keyboard.type(' nonsense');
    await page.locator('.follows [role="alert"]').first().waitFor();
    expect(await apply.isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'Discard changes' }).click();
    await text.focus();
    await page.keyboard.press('Control+End');
    await page.keyboard.type('\n# looked at in the browser');
    await page.getByLabel('Reason').fill('a note');
    await apply.and(page.locator(':enabled')).click();
    await expect.poll(version, { timeout: DEADLINE_MS }).not.toBe(before);
    await page.getByText('This is the current configuration.').waitFor();
    const changed = await version();
    await page.getByText('Applied as version').waitFor();
    await page.locator('.version', { hasText: 'a note' }).getByText('Only comments').waitFor();
    await page.getByRole('button', { name: 'Restore' }).last().click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Reason').fill('not needed');
    await dialog.getByRole('button', { name: 'Restore' }).click();
    await dialog.getByText('Applied as version').waitFor();
    await page.locator('.version', { hasText: 'not needed' }).waitFor();
    await expect.poll(version, { timeout: DEADLINE_MS }).not.toBe(changed);
  });

  it('keeps a draft across screens, and merges a change that was made meanwhile', async () => {
    const session = cluster();
    const page = await visitor.enter(session.nodes[0] ?? '');
    await openScreen(page, 'configuration');
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+Home');
    await page.keyboard.type('# half a thought\n');
    await openScreen(page, 'incidents');
    await openScreen(page, 'configuration');
    await page.locator('.cm-line', { hasText: '# half a thought' }).waitFor();
    await page.locator('.follows').getByText('No running resources are affected').waitFor();

    await openScreen(page, 'incidents');
    const undo = await change(session, (document) =>
      document.replace('resources:\n', '$&  other: { agent: "ocf:heartbeat:Dummy" }\n'),
    );
    await openScreen(page, 'configuration');
    await page.locator('.merge').getByText('now include these changes').waitFor();
    await page.locator('.follows').getByText('No running resources are affected').waitFor();
    await undo();
  });

  it("completes the node's agents in the editor, and then their parameters", async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    await goTo(page, '#/configuration');
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+a');
    for (const [written, offered] of [
      ['resources: { new: { agent: IPaddr2', 'ocf:heartbeat:IPaddr2'],
      [', parameters: { cidr', 'cidr_netmask'],
    ] as const) {
      await page.keyboard.type(written);
      await page.getByRole('option', { name: offered }).click();
    }
    await page.getByText('agent: ocf:heartbeat:IPaddr2, parameters: { cidr_netmask:').waitFor();
  });

  it('shows the whole completion list again after the node has not responded for a while', async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    await goTo(page, '#/configuration');
    await page.route(/\/api\/v1\/live/, (route) => route.abort());
    await page.reload();
    await page.locator('.old').waitFor();
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+a');
    await page.keyboard.type('resources: { new: { agent: IPaddr2');
    const option = page.getByRole('option', { name: 'ocf:heartbeat:IPaddr2' });
    await option.waitFor();
    // The cursor is in the last visible line, below the deleted text. The banner has pushed that line out of the window.
    await page.evaluate('scrollTo(0, 0)');
    const isHidden = async () => ((await option.boundingBox())?.y ?? 0) < 0;
    await expect.poll(isHidden, { timeout: DEADLINE_MS }).toBe(true);
    await page.unroute(/\/api\/v1\/live/);
    await page.locator('.old').waitFor({ state: 'detached' });
    await expect.poll(isHidden, { timeout: DEADLINE_MS }).toBe(false);
    // Unlike a user, `click` would scroll a clipped list into view.
    const isOnTop = () =>
      option.evaluate((item) => {
        const { left, right, top, bottom } = item.getBoundingClientRect();
        return item.contains(item.getRootNode().elementFromPoint((left + right) / 2, (top + bottom) / 2));
      });
    await expect.poll(isOnTop, { timeout: DEADLINE_MS }).toBe(true);
  });

  it('tests a fence device from the node that would use it, and sends test alerts', async () => {
    const session = cluster();
    const [node = '', peer = ''] = session.nodes;
    const script = '#!/bin/sh\necho "$CRM_alert_node $CRM_alert_desc" >>/run/told\n';
    await session.lab.exec(node, ['sh', '-c', 'cat >/etc/nyx/tell; chmod 755 /etc/nyx/tell'], script);
    const alerts =
      '{ log: { to: ocf, program: /etc/nyx/tell }, deaf: { to: webhook, webhook: "http://127.0.0.1:2/" } }';
    const undo = await change(session, (document) => `${document}\nalerts: ${alerts}\n`);
    const page = await visitor.enter(node);
    await goTo(page, '#/health');
    const outcomeOf = async (name: string): Promise<string | null> => {
      const row = page.locator('.card li', { has: page.getByText(name, { exact: true }) });
      await row.getByRole('button').click();
      return row.locator('.outcome p').textContent();
    };
    expect(await outcomeOf(`power-${node}`)).toContain(`${peer} got the power status of ${node}`);
    expect(await outcomeOf('deaf')).toContain('ECONNREFUSED');
    expect(await outcomeOf('log')).toContain('sent a test alert to log');
    expect(await outputOf(session, node, 'cat', '/run/told')).toContain(`${node} member`);
    await expect(session.lab.api(node).testDevice('none')).rejects.toMatchObject({
      code: 'NYX_CLUSTER_UNKNOWN_DEVICE',
    });
    await undo();
  });

  it('starts and ends cluster maintenance mode, and has a working link that skips to the content', async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    await page.getByRole('button', { name: 'Cluster maintenance' }).click();
    await confirmDialog(page, 'Start maintenance', 'No running resources are affected');
    await says(page, 'The cluster is in maintenance mode');
    await page.getByRole('button', { name: 'End maintenance' }).click();
    await confirmDialog(page, 'End maintenance', 'No running resources are affected');
    await isWell(page);
    await goTo(page, '#/incidents');
    await page.getByText('Skip to content').press('Enter');
    await page.locator('main:focus #find').waitFor();
  });

  it('shows a procedure as numbered steps, and copies exactly one command', async () => {
    const [node = ''] = cluster().nodes;
    const edit = async (script: string): Promise<void> => {
      const apply = `nyxctl config show | sed '${script}' | nyxctl config apply --yes -`;
      const { status, stderr } = await cluster().lab.exec(node, ['sh', '-c', apply], '');
      expect(status, stderr).toBe(0);
    };
    const page = await visitor.enter(node, { permissions: ['clipboard-read', 'clipboard-write'] });
    await edit('$a ring-port: 334');
    const step = page.locator('[data-numbered="true"] > li').nth(1);
    await step.getByRole('button', { name: 'Copy' }).click();
    await step.getByRole('button', { name: 'Copied' }).waitFor();
    expect(await page.evaluate('navigator.clipboard.readText()')).toMatch(/^nyxctl config show .* stop nyxd$/);
    expect(await step.locator('p').allTextContents()).toEqual(['On every node, run:']);
    expect(await step.textContent()).toContain(`On ${cluster().nodes.join(', ')}`);
    expect(await visitor.barriersOf(page)).toEqual([]);
    // The problem enters the history, with its next step, when it has caused an alert.
    await page
      .locator('.incident code.inline', { hasText: 'nyxctl' })
      .first()
      .waitFor({ state: 'attached', timeout: 2 * DEADLINE_MS });
    await edit('s/^ring-port: 334/ring-port: 290/');
    await isWell(page);
  });

  it('signs in with a link opened in an existing tab, and leaks neither the code nor the token', async () => {
    const [node = ''] = cluster().nodes;
    await (await visitor.enter(node)).context().close();
    const page = await visitor.open(await visitor.browse(), node);
    await page.getByLabel('Password').waitFor();
    const { stdout } = await cluster().nyxctl(node, 'console', '--json');
    const { hash } = new URL(JSON.parse(stdout).url);
    const sent: string[] = [];
    page.on('request', (request) => sent.push(`${request.url().split('#')[0]} ${request.headers().referer}`));
    await page.evaluate(`location.hash = '${hash}'`);
    await page.locator('.verdict').waitFor();
    expect(page.url()).not.toContain(hash);
    const token = await page.evaluate<string>("JSON.parse(localStorage['nyx-session']).token");
    expect(sent.join()).toContain('/api/v1/status');
    for (const secret of [token, hash.replace('#code=', '')]) expect(sent.join()).not.toContain(secret);
    expect(await page.context().cookies()).toEqual([]);
    // An attacker can craft a sign-in link with an invalid code, so opening such a link must not end the user's current
    // session.
    const refused = page.waitForResponse((answer) => answer.status() === 401);
    await page.evaluate("location.hash = '#code=made-up'");
    await refused;
    await page.locator('.verdict').waitFor();
  });

  it('loads with malformed URL fragments', async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    for (const place of ['#/%', '#/cluster/node/%E0%A4%A', '#/nowhere/node/nobody']) {
      const other = await visitor.open(page.context(), cluster().nodes[0] ?? '', place);
      await other.locator('.verdict').waitFor();
      expect(await other.locator('#panel-title').count()).toBe(0);
    }
    expect(visitor.complaints).toEqual([]);
  });

  it('renders agent output as plain text, and reveals invisible characters in the configuration', async () => {
    const session = cluster();
    const [node = ''] = session.nodes;
    const said = `<img src=x> \u202eturned \u200b${'W'.repeat(300)}`;
    const script = `#!/bin/sh\ncase $1 in start) echo '${said}' >&2; exit 1;; status) exit 3;; esac\n`;
    for (const each of session.nodes)
      await session.lab.exec(each, ['sh', '-c', 'cat >/etc/init.d/odd; chmod 755 /etc/init.d/odd'], script);
    const undo = await change(session, (document) =>
      `${document}\n# \u202eturned\n`
        .replace('resources:\n', '$&  odd: { agent: "lsb:odd" }\n')
        .replace('{ id: 1,', '$& attributes: { rack: "<b>left</b>" },'),
    );
    const page = await visitor.enter(node, { ...PHONE, reducedMotion: 'reduce' });
    for (const place of ['#/cluster', '#/cluster/resource/odd', '#/incidents']) {
      await goTo(page, place);
      // Wait only for the text to be in the DOM, because it may be hidden inside a collapsed section.
      await page.getByText('<img src=x>').first().waitFor({ state: 'attached' });
      expect(await page.evaluate('document.body.innerText')).not.toMatch(/[\u200b\u202e]/);
      expect([place, await page.evaluate('document.documentElement.scrollWidth - innerWidth')]).toEqual([place, 0]);
    }
    await goTo(page, '#/configuration');
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+End');
    await page.locator('.cm-specialChar').waitFor();
    await goTo(page, '#/health');
    await page.getByText('<b>left</b>').waitFor();
    await undo();
    await untilWhole(session);
  });

  it.each(LOOKS)(
    'marks its data as stale when the node stops responding, without accessibility violations: %s',
    async (_, options) => {
      const page = await visitor.enter(cluster().nodes[0] ?? '', { ...options, reducedMotion: 'reduce' });
      await page.route(/\/api\/v1\/live/, (route) => route.abort());
      await page.reload();
      await page.getByRole('alert').getByText('has not responded for').waitFor();
      await page.locator('.verdict[data-state="unknown"]', { hasNotText: /Healthy|takes over/ }).waitFor();
      for (const screen of SCREENS) {
        await openScreen(page, screen);
        expect([screen, await visitor.barriersOf(page)]).toEqual([screen, []]);
      }
      const { interfaces } = await cluster().lab.machine(cluster().nodes[1] ?? '');
      for (const { address } of interfaces) await page.getByRole('link', { name: address, exact: true }).waitFor();
      expect(await page.getByRole('link', { name: 'localhost', exact: true }).count()).toBe(0);
    },
  );

  it('ends the session on every node when the user signs out', async () => {
    const { nodes } = cluster();
    const page = await visitor.enter(nodes[0] ?? '');
    const { token } = JSON.parse(await page.evaluate<string>("localStorage.getItem('nyx-session')"));
    const curl = ['curl', '-sko/dev/null', '-w%{http_code}', '-H@-', 'https://localhost:2224/api/v1/session'];
    const statusOn = async (node: string) =>
      (await cluster().lab.exec(node, curl, `authorization: Bearer ${token}`)).stdout;
    for (const node of nodes) expect(await statusOn(node)).toBe('200');
    await signOut(page);
    for (const node of nodes) expect(await statusOn(node)).toBe('401');
    expect(await page.getByRole('alert').count()).toBe(0);
  });

  it('discards the token and warns if the user signs out and the cluster does not confirm it', async () => {
    const [node = ''] = cluster().nodes;
    const page = await visitor.enter(node);
    await page.route(/\/api\/v1\/session$/, (route) => route.abort());
    await signOut(page);
    expect(await page.evaluate("localStorage.getItem('nyx-session')")).toBeNull();
    const warning = page.getByRole('alert').filter({ hasText: 'may stay valid' });
    const advice = (await warning.locator('code').textContent()) ?? 'false';
    expect(await cluster().lab.exec(node, ['sh', '-c', advice])).toMatchObject({ status: 0 });
  });

  it('loads in eight tabs at once', async () => {
    const page = await visitor.enter(cluster().nodes[0] ?? '');
    const others = await Promise.all(
      Array.from({ length: 7 }, () => visitor.open(page.context(), cluster().nodes[0] ?? '')),
    );
    for (const tab of [page, ...others]) await isWell(tab);
  });

  it('shows both sides of a partition while fencing fails, and accepts a confirmation only once the peer is off', async () => {
    const session = cluster();
    // Without its links, the peer responds only at the floating address.
    const peer = await session.activeNode();
    const node = otherThan(session, peer);
    const page = await visitor.enter(node);
    await session.lab.request({ command: 'fencing', works: false });
    const fault = { node, peer, networks: ['link-0', 'link-1'], percent: 100, oneWay: false } as const;
    await session.lab.request({ command: 'fault', ...fault });
    await page.getByRole('heading', { name: 'The nodes disagree about the cluster state' }).waitFor();
    // Poll, because the table that compares the nodes' views disappears whenever the peer responds late.
    const columns = () => page.locator('.peer-views th[scope="col"]').allTextContents();
    await expect
      .poll(columns, { timeout: DEADLINE_MS })
      .toEqual(expect.arrayContaining([`as seen by ${node}`, `as seen by ${peer}`]));
    // The verdict advises no recovery while the peer runs, but the peer's card has the button.
    await page.locator('.verdict', { hasText: 'Allow UDP port' }).waitFor();
    expect(await page.locator('.verdict').getByRole('button', { name: 'Unblock failover' }).count()).toBe(0);
    await page.getByRole('button', { name: 'Unblock failover' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.locator('.refused', { hasText: `${peer} is not powered off` }).waitFor();
    const choices = dialog.locator('.acts button');
    expect(await choices.allTextContents()).toEqual([
      `Test power-${peer}`,
      `Fence ${peer} now…`,
      'Confirm powered off…',
    ]);
    expect(await choices.last().isDisabled()).toBe(true);
    expect(await visitor.barriersOf(page)).toEqual([]);
    await session.lab.kill(peer);
    await choices.last().click();
    await page.getByLabel(`Type ${peer} to confirm`).fill(peer);
    await page.keyboard.press('Enter');
    await page.locator('.recovery').waitFor({ state: 'detached' });
    await page.getByText('fenced', { exact: true }).first().waitFor();
    // Tear down the test cluster, because its links and fence devices are still broken.
    await takeDown();
  });

  it('continues on the floating address through a failover and a standby, and reports a dead node on its own address', async () => {
    const session = cluster();
    await untilWhole(session);
    const active = await session.activeNode();
    const other = otherThan(session, active);
    const [watching, orphaned] = [await visitor.enterPastWarning(active), await visitor.enter(active)];
    const isSeenBy = (node: string) => watching.locator('.seen', { hasText: node }).waitFor();
    await isSeenBy(active);
    await watching.evaluate('window.isFirstLoad = true');
    // A host without power does not close the page's connection.
    await session.lab.kill(active);
    await isSeenBy(other);
    await says(watching, `nyx-service is running on ${other}`);
    await watching.getByText('fenced', { exact: true }).first().waitFor();
    const old = orphaned.getByRole('alert');
    await old.getByText(`${new URL(old.page().url()).hostname} has not responded for`).waitFor();
    expect(await old.getByRole('link', { name: other, exact: true }).count()).toBe(1);
    await session.lab.start(active);
    await untilWhole(session);
    await orphaned.getByRole('alert').waitFor({ state: 'detached' });
    await isWell(orphaned);

    // This command takes the address away from the node that receives it.
    await pressInPanel(watching, `node/${other}`, 'Put in standby');
    await confirmDialog(watching, 'Put in standby', 'move nyx-service');
    await isSeenBy(active);
    await pressInPanel(watching, `node/${other}`, 'Bring online');
    await confirmDialog(watching, 'Bring online');
    await isWell(watching);
    expect(await watching.evaluate('window.isFirstLoad')).toBe(true);

    // During a rolling upgrade, the new node does not have the files of the page's release.
    await watching.route(/\/assets\//, (route) => route.fulfill({ status: 404 }), { times: 1 });
    await goTo(watching, '#/health');
    await watching.getByRole('button', { name: 'Reload the page' }).click();
    await watching.getByText('The same on all nodes').waitFor();
  });

  it('rate-limits the eleventh wrong password, and still accepts a sign-in link', async () => {
    const [node = ''] = cluster().nodes;
    const page = await visitor.open(await visitor.browse(), node);
    await page.getByLabel('Password').fill('one more guess');
    // Send all attempts at once, so that they fall into the same one-minute rate-limit window.
    const statuses = await page.evaluate<number[]>(`Promise.all(Array.from({ length: 11 }, async () => {
      const body = JSON.stringify({ name: 'alice', password: 'a wrong guess' });
      const { status } = await fetch('/api/v1/session', { method: 'POST', headers: { 'content-type': 'application/json' }, body });
      if (status === 429) document.querySelector('form').requestSubmit();
      return status;
    }))`);
    expect(statuses.toSorted()).toEqual([...Array(10).fill(401), 429]);
    await page.getByRole('alert').getByText('Too many').waitFor();
    await visitor.enter(node);
    // Tear down the test cluster, because after these failed logins the node rejects passwords from this address for a
    // minute.
    await takeDown();
  });
});
