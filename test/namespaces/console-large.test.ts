/** Tests the web console on five nodes with 40 resources. */
import { describe, expect, it } from 'vitest';
import { goTo } from '../../tools/lab/console-visitor.ts';
import { canBrowse, pressInPanel, useConsole } from './console-bed.ts';

describe.skipIf(!canBrowse)('the console on the large cluster', () => {
  const bed = useConsole('large');

  it('loads less than 100 kB of files for the first screen, in Japanese too', async () => {
    const page = await bed().visitor.enter('nyx-primary', { locale: 'ja' });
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
    const page = await bed().visitor.enter('nyx-primary');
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
    await page.getByText(`nyxctl standby nyx-5 --yes --message='Ann'\\''s patch'`).waitFor();
  });

  it('shows a link that is down between two other nodes on both of their cards', async () => {
    const { session, visitor } = bed();
    const page = await visitor.enter('nyx-primary');
    const fault = { node: 'nyx-3', peer: 'nyx-4', networks: ['link-1'], percent: 100, oneWay: false } as const;
    await session.lab.request({ command: 'fault', ...fault });
    const notes = page.locator('.host').getByText(/^Link 1 to/);
    await expect.poll(() => notes.allTextContents()).toEqual(['Link 1 to nyx-4 is down', 'Link 1 to nyx-3 is down']);
    await session.lab.heal();
    await expect.poll(() => notes.count()).toBe(0);
  });

  it('finds where a service runs, and turns green while its only problem is acknowledged', async () => {
    const page = await bed().visitor.enter('nyx-primary', { viewport: { width: 390, height: 664 } });
    await page.locator('.service').first().getByText('license-server').waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth - innerWidth')).toBe(0);
    await page.getByRole('searchbox').fill('spam');
    await page.locator('.member', { hasText: 'mail-spam-filter' }).waitFor();
    expect(await page.locator('.service').allTextContents()).toEqual([
      expect.stringMatching(/^mail-gatewayHealthynyx-/),
    ]);

    await page.locator('.verdict').getByRole('button', { name: 'Acknowledge' }).press('Enter');
    await page.getByLabel('Reason').fill('The dongle is in nyx-5');
    await page.keyboard.press('Enter');
    await page.locator('.verdict[data-state="healthy"]').waitFor();
    await page
      .locator('.problem', { hasText: /Acknowledged by hacluster .*dongle/ })
      .getByRole('button')
      .press('Enter');
    await page.getByLabel('Reason').press('Enter');
    await page.locator('.verdict[data-state="no-redundancy"]').waitFor();
  });

  it('has no accessibility violations', async () => {
    const { visitor } = bed();
    expect(await visitor.barriersOf(await visitor.enter('nyx-primary'))).toEqual([]);
  });
});
