/** Tests what the console says about faults with `timing: vm`, which declares a loss half a minute after it began. */
import { describe, expect, it } from 'vitest';
import { goTo } from '../../../tools/lab/clients/console-visitor.ts';
import { CONSOLE_CLUSTERS } from '../../../tools/lab/console-clusters.ts';
import { canBrowse, pressInPanel, useConsole } from '../support/console-fixture.ts';
import { DEADLINE_MS, otherThan } from '../support/lab-fixture.ts';

describe.skipIf(!canBrowse)('faults in the console', { timeout: 5 * DEADLINE_MS }, () => {
  const configuration = CONSOLE_CLUSTERS.reference.configuration.replace('timing: wide-area', 'timing: vm');
  const fixture = useConsole('reference', { configuration });

  it('shows a silent link on every screen before it is declared down, and reports it from its last reply', async () => {
    const { session, visitor } = fixture();
    const [node, peer] = ['nyx-primary', 'nyx-secondary'];
    const page = await visitor.enter(node, { permissions: ['clipboard-read', 'clipboard-write'] });
    await goTo(page, `#/health/node/${peer}`);
    await page.locator('.link-trend[data-tone="good"]').nth(1).waitFor();
    await session.lab.request({ command: 'fault', node, peer, networks: ['link-1'], percent: 100, oneWay: false });
    await page.locator('.link-trend[data-tone="warn"]', { hasText: /not responding.*no reply for/ }).waitFor();
    await page.locator('.panel li[data-tone="warn"]', { hasText: /link 1.*not responding/ }).waitFor();
    const silentAt = new Date().toISOString();
    await goTo(page, '#/incidents');
    const card = page.locator('.incident', { hasText: /link 1/i }).first();
    await card.getByText('ongoing').waitFor();
    await session.lab.heal();
    await card.getByText('recovered after').click();
    await card.getByRole('button', { name: 'Copy as text' }).press('Enter');
    await card.getByText('Copied').waitFor();
    const report = await page.evaluate<string>('navigator.clipboard.readText()');
    const [, start = '', end = '', seconds] =
      /^Cluster: nyx-lab\n.*^Start: (\S+)\nEnd: (\S+)\nDuration: (\S+) s$/ms.exec(report) ?? [];
    expect(Number(seconds)).toBe((Date.parse(end) - Date.parse(start)) / 1000);
    const declaredAt = /^(\d{4}-\S+) {2}/m.exec(report)?.[1] ?? '';
    expect([declaredAt, silentAt, start].sort()).toEqual([start, silentAt, declaredAt]);
  });

  it('predicts no recovery of a service that is down', async () => {
    const { session, visitor } = fixture();
    const api = session.lab.api('nyx-primary');
    const { document } = await api.configuration();
    const banned = session.nodes.map((node) => `  - { locate: res_nginx, avoid: ${node}, score: must }\n`).join('');
    const configure = (text: string) =>
      api.configure({ document: text, origin: 'the test' }, { timeoutMs: DEADLINE_MS });
    await configure(document.replace('constraints:\n', `$&${banned}`));
    const page = await visitor.enter('nyx-primary');
    await goTo(page, '#/simulate');
    for (const node of session.nodes)
      await page
        .locator('.trial tr', { hasText: `${node} fails` })
        .getByText('already down: nyx-service')
        .waitFor();
    expect(await page.locator('.trial').innerText()).not.toMatch(/brief outage|no interruption/);
    await configure(document);
  });

  it('keeps the dialog of a fencing open when it fails, and closes it when it succeeds', async () => {
    const { session, visitor } = fixture();
    const node = await session.activeNode();
    const peer = otherThan(session, node);
    const page = await visitor.enter(node);
    const dialog = page.getByRole('dialog');
    await session.lab.request({ command: 'fencing', works: false });
    await pressInPanel(page, `node/${peer}`, 'Fence');
    await dialog.getByLabel(`Type ${peer} to confirm`).pressSequentially(`${peer}\n`);
    await dialog.getByRole('alert').getByText(`${peer} is not fenced`).waitFor();
    await session.lab.request({ command: 'fencing', works: true });
    await page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'detached' });
    await page.getByText('fenced', { exact: true }).first().waitFor();
  });
});
