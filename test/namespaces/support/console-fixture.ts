/** Test fixtures for the web console: a real browser and a real cluster. */

import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import type { BringUpOptions } from '../../../tools/lab/bring-up.ts';
import { SCENES } from '../../../tools/lab/clients/console-scenes.ts';
import { goTo, Visitor } from '../../../tools/lab/clients/console-visitor.ts';
import type { ClusterSession } from '../../../tools/lab/cluster-session.ts';
import { CONSOLE_CLUSTERS, untilWhole } from '../../../tools/lab/console-clusters.ts';
import { findProgram } from '../../../tools/lab/packages.ts';
import { useCluster } from './lab-fixture.ts';
import { canMakeNodes } from './permission.ts';

const hasBrowser = findProgram('chromium') !== null;
if (!hasBrowser) process.stderr.write('the tests of the console are skipped: chromium is not installed\n');

export const canBrowse = canMakeNodes && hasBrowser;

/** Starts a cluster and a browser for the enclosing `describe`, and returns their accessor. */
export function useConsole(
  name: keyof typeof CONSOLE_CLUSTERS,
  changes: Partial<BringUpOptions> = {},
): () => { session: ClusterSession; visitor: Visitor } {
  const cluster = useCluster({ ...CONSOLE_CLUSTERS[name], ...changes, isWatched: false }, untilWhole);
  let visitor: Visitor;
  beforeAll(async () => {
    visitor = await Visitor.begin(cluster());
  });
  afterEach(() => visitor.closePages());
  afterAll(() => visitor?.end());
  return () => ({ session: cluster(), visitor });
}

/** Opens the panel of a node or resource and presses one of its action buttons. */
export async function pressInPanel(page: Page, panel: string, act: string): Promise<void> {
  await goTo(page, `#/cluster/${panel}`);
  // Match the whole button name, because "Start" is part of "Restart".
  await page
    .getByRole('complementary')
    .getByRole('button', { name: new RegExp(`^${act}…?$`) })
    .press('Enter');
}

/**
 * Clicks the dialog's confirm button once its preview of planned actions contains the text `follows`. The button moves
 * when the preview loads, so an earlier click could miss it.
 */
export async function confirmDialog(page: Page, act: string, follows = 'Expected effects'): Promise<void> {
  await page.locator('dialog .consequences', { hasText: follows }).waitFor();
  await page.getByRole('dialog').getByRole('button', { name: act }).click();
  await page.locator('dialog[data-weight]').waitFor({ state: 'detached' });
}

/** Visits every screen and dialog, and expects no accessibility violation, horizontal overflow or browser error. */
export async function expectAccessibleScenes(visitor: Visitor, look: BrowserContextOptions): Promise<void> {
  const page = await visitor.enter('nyx-primary', { ...look, reducedMotion: 'reduce' });
  for (const [name, scene] of Object.entries(SCENES)) {
    await scene(page);
    expect.soft(await visitor.barriersOf(page), name).toEqual([]);
  }
  expect(visitor.complaints).toEqual([]);
}
