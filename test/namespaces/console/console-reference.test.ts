/** Tests the web console on the shape of the reference deployment. */
import { describe, expect, it } from 'vitest';
import { goTo } from '../../../tools/lab/clients/console-visitor.ts';
import { untilWhole } from '../../../tools/lab/console-clusters.ts';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { canBrowse, confirmDialog, expectAccessibleScenes, useConsole } from '../support/console-fixture.ts';
import { DEADLINE_MS, outputOf } from '../support/lab-fixture.ts';

describe.skipIf(!canBrowse)('the console on the reference cluster', () => {
  const fixture = useConsole('reference');

  it('is not green while the service is stopped above its running volume, and offers the start first', async () => {
    const { session, visitor } = fixture();
    const viewport = { width: 390, height: 664 };
    const page = await visitor.enter('nyx-primary', { viewport });
    await session.nyxctl('nyx-primary', 'stop', 'nyx-service');
    const start = page.locator('.verdict[data-state="stopped"][data-severity="warning"] button.main');
    expect(await start.evaluate((button) => button.getBoundingClientRect().bottom)).toBeLessThan(viewport.height);
    await expect.poll(() => page.title()).toMatch(/^Stopped/);
    await start.press('Enter');
    await confirmDialog(page, 'Start');
    await untilWhole(session);
  });

  it('simulates a failover of the promoted role, and no interruption for the idle node', async () => {
    const { session, visitor } = fixture();
    const active = await session.activeNode();
    const idle = session.nodes.find((node) => node !== active) ?? '';
    const page = await visitor.enter(active);
    await goTo(page, '#/simulate');
    await page.getByRole('row', { name: `${idle} fails no interruption` }).waitFor();
    await page.getByRole('button', { name: `${active} fails` }).click();
    await page
      .locator('[data-assumed="true"] .host', { hasText: idle })
      .getByText('promoted', { exact: true })
      .waitFor();
    expect(await page.locator('.host[data-tone="bad"] li a').count()).toBe(0);
    await page.getByRole('button', { name: 'Quorum is lost' }).click();
    await page.locator('.nowhere').getByText('nyx-data').waitFor();
  });

  it('fits long names and a DRBD resynchronization on every screen size', async () => {
    const { session, visitor } = fixture();
    const page = await visitor.enter('nyx-primary');
    // The lab has no DRBD, so the page gets an altered status and no updates.
    const replica = { resource: 'nyx-data', disk: 'Inconsistent', connection: 'SyncTarget', donePercent: 42.5 };
    const body = JSON.stringify({ ...(await session.status()), replicas: [{ ...replica, node: 'nyx-secondary' }] })
      .replaceAll('heartbeat:Stateful', 'linbit:drbd')
      .replaceAll(/nyx-|res_/g, 'w'.repeat(50));
    await page.route(/\/api\/v1\/status/, (route) => route.fulfill({ body }));
    await page.route(/\/api\/v1\/live/, (route) => route.abort());
    await page.reload();
    await page.locator('.host li', { hasText: /(Primary|Secondary)Inconsistent · SyncTarget 42 %/ }).waitFor();
    for (const width of [1366, 920, 390]) {
      await page.setViewportSize({ width, height: 768 });
      expect([width, await page.evaluate('document.documentElement.scrollWidth - innerWidth')]).toEqual([width, 0]);
      expect((await page.locator('.top').boundingBox())?.height).toBeLessThan(110);
    }
  });

  it.for(['en', 'ja'])('breaks no label of four links, in the diagram and beside the table: %s', async (locale) => {
    const { session, visitor } = fixture();
    const page = await visitor.enter('nyx-primary', { locale });
    // The lab has two links, so the page gets an altered status and no updates.
    await page.route(/\/api\/v1\/live/, (route) => route.abort());
    const status = await session.lab.api('nyx-primary').status();
    const [resource] = status.resources;
    const spares = Array.from({ length: 8 }, (_, index) => ({ ...resource, id: `spare-${index}` }));
    for (const [state, resources] of [
      ['up', status.resources],
      ['down', [...status.resources, ...spares]],
    ] as const) {
      const nodes = status.nodes.map((node) => ({
        ...node,
        links: [...node.links, ...node.links].map((each, link) => ({ ...each, link, state, roundTripUs: 912 })),
      }));
      await page.route(/\/api\/v1\/status/, (route) => route.fulfill({ json: { ...status, nodes, resources } }));
      await page.reload();
      await page.locator('.wires li').nth(3).waitFor();
      for (const width of [1366, 390]) {
        await page.setViewportSize({ width, height: 768 });
        expect.soft(await visitor.barriersOf(page), `${state} at ${width} px`).toEqual([]);
      }
    }
  });

  it('keeps the role of an instance that cannot be checked, and leaves the other instance green', async () => {
    const { session, visitor } = fixture();
    const active = await session.activeNode();
    const page = await visitor.enter(active);
    await session.nyxctl(active, 'maintenance', 'on', active);
    const card = page.locator('.host[data-tone="warn"]');
    await card.getByText('promoted · maintenance', { exact: true }).waitFor();
    await page.locator('.host li[data-tone="good"]', { hasText: 'unpromoted' }).waitFor();
    await card.getByRole('button', { name: 'End maintenance' }).press('Enter');
    await confirmDialog(page, 'End maintenance');
    await untilWhole(session);
  });

  it('shows the status, explanations and history in Japanese after a switch, and stores only English', async () => {
    const { session, visitor } = fixture();
    const page = await visitor.enter('nyx-primary');
    await goTo(page, '#/cluster/resource/nyx-service');
    await page
      .getByRole('complementary')
      .getByText(/runs? on nyx-/)
      .first()
      .waitFor();
    await page.locator('select:has([value="ja"])').selectOption('ja', { force: true });
    const english = async () =>
      (await page.locator('.body').allInnerTexts())
        .join()
        .replace(/(nyxctl|^colocate|^order) [ -~]*/gm, '')
        .match(/.*[a-z]+ [a-z]+ [a-z]+.*/g);
    await page
      .getByRole('complementary')
      .getByText(/で稼働/)
      .first()
      .waitFor();
    await expect.poll(english, { timeout: 20_000 }).toBeNull();
    await goTo(page, '#/incidents');
    await page
      .locator('main')
      .getByText(/ました/)
      .first()
      .waitFor();
    expect(await english()).toBeNull();
    for (const command of ['status', 'events', 'audit']) {
      expect((await session.nyxctl('nyx-primary', command, '--json')).stdout).not.toMatch(/[\u3000-\u9fff]/);
    }
  });

  it('stores the password of a fence device as a secret on all nodes, and keeps a concurrent change', async () => {
    const { session, visitor } = fixture();
    const [node, password] = ['nyx-primary', " it's hidden "];
    const { version } = await session.lab.api(node).configuration();
    const page = await visitor.enter(node);
    const dialog = page.getByRole('dialog');
    const press = (name: string) => dialog.getByRole('button', { name }).click();
    await page.getByRole('button', { name: 'Add…' }).click();
    await press('Fence device');
    await dialog.getByLabel('Agent').fill('ipmilan');
    await dialog.getByRole('button', { name: 'fence_ipmilan', exact: true }).click();
    for (const [label, value] of Object.entries({ Name: 'bmc', ip: '127.0.0.1', password }))
      await dialog.getByLabel(label, { exact: true }).fill(value);
    await dialog.getByRole('checkbox', { name: node }).check();
    await session.nyxctl(node, 'defaults', 'set', 'priority=1');
    for (const name of ['Preview', 'Reload and keep my input', 'Preview']) await press(name);
    await dialog.getByText('nyxctl secret set').waitFor();
    const commands = (await dialog.locator('code').allTextContents()).join(' ');
    for (const name of ['Apply', 'Close']) await press(name);

    const secret = /secret set (\S+)/.exec(commands)?.[1] ?? '';
    const { document } = await session.lab.api(node).configuration();
    for (const part of ['priority: 1', `password: { secret: ${secret} }`]) expect(document).toContain(part);
    expect(document + commands).not.toContain('hidden');
    expect((await session.lab.exec(node, ['nyxctl', 'secret', 'set', secret], `${password}\n`)).stdout).toContain(
      'unchanged',
    );
    for (const each of session.nodes)
      expect((await session.lab.exec(each, ['cat', `/etc/nyx/secrets/${secret}`])).stdout).toBe(password);
    await session.nyxctl(node, 'config', 'rollback', String(version));
  });

  it('is accessible on every screen: dark, in Japanese', async () => {
    await expectAccessibleScenes(fixture().visitor, {
      colorScheme: 'dark',
      locale: 'ja',
      viewport: { width: 1366, height: 768 },
    });
  });

  it('lists a failed link while it is down, and finds it in the history afterward', async () => {
    const { session, visitor } = fixture();
    const page = await visitor.enter('nyx-secondary');
    const fault = { node: 'nyx-secondary', peer: null, networks: ['link-1'], percent: 100, oneWay: false } as const;
    await session.lab.request({ command: 'fault', ...fault });
    const incident = page.locator('.incident', { hasText: 'link 1' });
    await incident.getByText('ongoing').waitFor();
    await session.lab.heal();
    await goTo(page, '#/incidents');
    await page.getByText('the cluster was created').waitFor();
    await page.getByRole('searchbox').fill('link 1');
    await page.getByText('the cluster was created').waitFor({ state: 'detached' });
    await incident.getByText('recovered after').click();
    await incident.locator('.timeline [data-kind="link"]').first().waitFor();
  });

  it('shows the same verdict as nyxctl status --check, and says "running" only if the client is served', async () => {
    const { session, visitor } = fixture();
    const { lab } = session;
    const node = await session.activeNode();
    const [api, page] = [lab.api(node), await visitor.enter(node)];
    const { document } = await api.configuration();
    const wait = { timeoutMs: DEADLINE_MS };
    const edit =
      (from = '', to = '') =>
      () =>
        api.configure({ document: document.replace(from, to), origin: 'test' }, wait);
    const addSpare = edit('resources:', '$&\n  spare: { agent: ocf:heartbeat:Dummy, target-role: Stopped }');
    const cut = () =>
      lab.request({ command: 'fault', node, peer: null, networks: ['link-1'], percent: 100, oneWay: false });
    const stop = (id: string) => [() => api.hold('stop', id, wait), () => api.hold('start', id, wait)] as const;
    const crash = () => outputOf(session, node, 'sh', '-c', 'kill $(cat /run/nginx.pid)');
    const cleanup = () => api.cleanup(null, null, wait);
    const sed = (script: string) =>
      Promise.all(session.nodes.map((each) => outputOf(session, each, 'sed', '-i', script, '/etc/nyx-lab/nginx.conf')));
    const breakNginx = () => sed('$a broken;').then(crash);
    const situations = [
      ['healthy', 0, 'nyx-service is running', addSpare, edit()],
      ['degraded', 1, 'Link 1 between', cut, lab.heal],
      ['degraded', 1, 'res_mattermost is stopped', ...stop('res_mattermost')],
      ['degraded', 1, 'res_nginx has failed', crash, cleanup],
      ['stopped', 1, 'nyx-service was stopped by', ...stop('nyx-service')],
      ['down', 2, 'is in standby', () => api.standby('all', true, wait), () => api.unstandby('all', wait)],
      ['down', 2, 'unknown directive', breakNginx, () => sed('$d').then(cleanup)],
    ] as const;
    for (const [state, exitCode, text, cause, undo] of situations) {
      await cause();
      const { verdict } = await session.untilStatus(
        text,
        DEADLINE_MS,
        ({ settled, verdict }) => settled && verdict.state === state && JSON.stringify(verdict).includes(text),
      );
      const banner = page.locator(`.verdict[data-state="${state}"][data-severity="${verdict.severity}"]`, {
        hasText: text,
      });
      await banner.locator('h1', { hasText: verdict.headline.slice(0, -1) }).waitFor();
      const [check, client] = await Promise.all([
        session.nyxctl(node, 'status', '--check'),
        lab.exec('client', ['curl', '-sf', '--connect-timeout', '1', `http://${SERVICE_ADDRESS}/`]),
      ]);
      for (const part of [`(${state}): ${verdict.headline}`, text]) expect(check.stdout).toContain(part);
      expect(check.status, text).toBe(exitCode);
      expect(/served by ([\w-]+)/.exec(client.stdout)?.[1], text).toBe(
        /running on ([\w-]+)/.exec(verdict.headline)?.[1],
      );
      await undo();
      await page.locator('.verdict[data-state="healthy"]').waitFor();
    }
    if ((await session.activeNode()) !== node) await api.move('nyx-service', node, wait);
  });
});
