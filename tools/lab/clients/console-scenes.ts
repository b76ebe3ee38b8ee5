/** The steps that lead to each screen and dialog of the console. They work on every test cluster and in both languages. */
import type { Page } from 'playwright-core';
import { goTo } from './console-visitor.ts';

export type Scene = (page: Page) => Promise<unknown>;

const at =
  (place: string, shows: string): Scene =>
  async (page) => {
    const dialogs = page.locator('dialog[open]');
    await dialogs.evaluateAll((all) => all.map((dialog) => dialog.close()));
    await goTo(page, place);
    await page.locator(shows).first().waitFor();
    await page.locator('[aria-busy="true"]').first().waitFor({ state: 'detached' });
  };

/** Uses the keyboard, because content that is still loading can move a button away from the pointer. */
const press = (page: Page, within: string, name: RegExp): Promise<void> =>
  page.locator(within).getByRole('button', { name, disabled: false }).first().press('Enter');

const panel = at('#/cluster/resource/res_ip', '.panel .constraints');

/** The scenes of a running cluster. None of them changes it. */
export const SCENES = {
  cluster: at('#/cluster', '.latest .incident'),
  async incidents(page) {
    await at('#/incidents', '.history-filters ~ .incidents .incident')(page);
    // The body of the latest outage is loaded separately.
    await page.locator('.incident[open]:not(:has(.steps))').first().waitFor({ state: 'detached' });
  },
  async simulate(page) {
    await at('#/simulate', '.trial')(page);
    await press(page, '.trial', /nyx-secondary/);
    await page.locator('.answer').waitFor();
  },
  configuration: at('#/configuration', '.cm-content'),
  health: at('#/health', '.curve'),
  panel,
  async action(page) {
    await at('#/cluster/node/nyx-secondary', '.panel')(page);
    await press(page, '.panel', /standby|スタンバイ/);
    await page.locator('dialog .consequences').waitFor();
  },
  async form(page) {
    await panel(page);
    await press(page, '.panel', /Add member|メンバーを追加/);
    await press(page, 'dialog[open]', /IPaddr2/);
    await page.locator('dialog[open]').getByLabel(/^ip\b/).first().fill('192.168.2.236');
  },
} satisfies Record<string, Scene>;

const outage = at('#/cluster', '.verdict[data-severity="critical"] button.main');

/** The scenes of a cluster that has lost a node and cannot fence it. */
export const OUTAGE_SCENES = {
  outage,
  async recovery(page) {
    await outage(page);
    await page.locator('.verdict button.main').press('Enter');
    await page.locator('.recovery .consequences').waitFor();
  },
} satisfies Record<string, Scene>;
