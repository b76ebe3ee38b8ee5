/** Tests the web console on five nodes with 40 resources. */
import { describe, expect, it } from 'vitest';
import { goTo } from '../../../tools/lab/clients/console-visitor.ts';
import { canBrowse, expectAccessibleScenes, pressInPanel, useConsole } from '../support/console-fixture.ts';

describe.skipIf(!canBrowse)('the console on the large cluster', () => {
  const fixture = useConsole('large');

  it('loads less than 100 kB of files for the first screen, in Japanese too', async () => {
    const page = await fixture().visitor.enter('nyx-primary', { locale: 'ja' });
    await page.locator('.latest .incident').first().waitFor();
    const files = await page.evaluate<[string, number][]>(`document.fonts.ready.then(() => performance.getEntries()
      .filter(({ name, transferSize }) => transferSize && !name.includes('/api/'))
      .map(({ name, transferSize }) => [name, transferSize]))`);
    expect(files.join()).toContain('japanese');
    expect(
      files.reduce((sum, [, bytes]) => sum + bytes, 0),
      files.join('\n'),
    ).toBeLessThan(100_000);
  });

  it('shows the details of a group, and the objections of the manager before an action', async () => {
    const page = await fixture().visitor.enter('nyx-primary');
    const panel = page.getByRole('complementary');
    await goTo(page, '#/cluster/resource/mail-gateway');
    for (const text of ['192.168.2.205', 'locate mail-gateway prefer nyx-4', 'start of mail-spam-filter'])
      await panel.getByText(text).first().waitFor();
    await goTo(page, '#/cluster/resource/license-server');
    await panel.getByRole('heading', { name: 'license-server' }).waitFor();
    await panel.getByText('Move to another node').click();
    await panel.getByRole('button', { name: 'Move to nyx-3', disabled: true }).waitFor();
    await panel.locator('.refused', { hasText: 'constraint 5' }).first().waitFor();
    await pressInPanel(page, 'node/nyx-5', 'Put in standby');
    await page.getByLabel('Type nyx-5 to confirm').waitFor();
    await page.getByLabel('Reason').fill("Ann's patch");
    await page.getByText(`nyxctl standby nyx-5 --yes --reason='Ann'\\''s patch'`).waitFor();
  });

  it('shows a link that is down between two other nodes on both of their cards', async () => {
    const { session, visitor } = fixture();
    const page = await visitor.enter('nyx-primary');
    const fault = { node: 'nyx-3', peer: 'nyx-4', networks: ['link-1'], percent: 100, oneWay: false } as const;
    await session.lab.request({ command: 'fault', ...fault });
    const notes = page.locator('.host').getByText(/^Link 1 to/);
    await expect.poll(() => notes.allTextContents()).toEqual(['Link 1 to nyx-4 is down', 'Link 1 to nyx-3 is down']);
    await session.lab.heal();
    await expect.poll(() => notes.count()).toBe(0);
  });

  it('finds where a service runs, and turns green while its only problem is acknowledged', async () => {
    const page = await fixture().visitor.enter('nyx-primary', { viewport: { width: 390, height: 664 } });
    await page.locator('.service').first().getByText('license-server').waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
    await page.getByRole('searchbox').fill('192.168.2.205');
    await expect
      .poll(() => page.locator('.service').allTextContents())
      .toEqual([expect.stringMatching(/^mail-gateway/)]);
    await page.getByRole('searchbox').fill('spam');
    await page.locator('.member', { hasText: 'mail-spam-filter' }).waitFor();
    expect(await page.locator('.service').allTextContents()).toEqual([
      expect.stringMatching(/^mail-gatewayHealthynyx-/),
    ]);

    await page.locator('.verdict').getByRole('button', { name: 'Acknowledge' }).press('Enter');
    await page.getByLabel('Reason').fill('The dongle is in nyx-5');
    await page.keyboard.press('Enter');
    await page.locator('.verdict[data-state="healthy"]').waitFor();
    // The status can change before the reply, which closes the dialog.
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
    await page
      .locator('.problem', { hasText: /Acknowledged by hacluster .*dongle/ })
      .getByRole('button')
      .press('Enter');
    await page.getByLabel('Reason').fill('A second dongle is ordered');
    await page.keyboard.press('Enter');
    await page.locator('.verdict[data-state="no-redundancy"]').waitFor();
    await goTo(page, '#/cluster/resource/license-server');
    await page.locator('.panel .service-problem', { hasText: 'No redundancy If nyx-5 fails now' }).waitFor();
  });

  it('adds an address to the middle of a group with a form, on a phone in Japanese, and removes it', async () => {
    const { session, visitor } = fixture();
    const configured = async () => (await session.lab.api('nyx-primary').configuration()).document;
    const before = await configured();
    const page = await visitor.enter('nyx-primary', { locale: 'ja', viewport: { width: 390, height: 664 } });
    const dialog = page.getByRole('dialog');
    const press = (name: string) => dialog.getByRole('button', { name }).click();
    await pressInPanel(page, 'resource/print-service', 'メンバーを追加');
    await press('IPaddr2');
    await dialog.getByLabel('名前').fill('fax-address');
    await dialog.getByLabel('グループ内の位置').selectOption('print-legacy-address');
    await press('プレビュー');
    await dialog.locator('[aria-invalid="true"]:focus').fill('192.168.2.230');
    await press('プレビュー');
    await dialog.locator('li[data-tone="warn"]', { hasText: 'print-spooler' }).waitFor();
    await press('適用');
    await dialog.getByText(/^fax-address は .* で稼働中です/).waitFor();
    expect(await configured()).toMatch(/print-legacy-address.*\n +fax-address.*ip: 192.168.2.230.*\n +print-spooler/);
    await press('閉じる');

    await pressInPanel(page, 'resource/fax-address', '編集');
    // The preview outlasts a lost request, and a queue that the page's other queries have filled.
    await page.route(/configuration\/draft$/, (route) => route.abort(), { times: 1 });
    await page.route(/configuration\/draft$/, (route) => route.fulfill({ status: 429, json: {} }), { times: 1 });
    await press('削除');
    await dialog.getByLabel('fax-address').fill('fax-address');
    await dialog.getByLabel('理由').press('Enter');
    await press('閉じる');
    expect(await configured()).toBe(before);
  });

  it('is accessible on every screen: on a phone', async () => {
    await expectAccessibleScenes(fixture().visitor, { viewport: { width: 390, height: 844 } });
  });
});
