/** Tests the console's editor and dialogs key by key, while another administrator changes the cluster. */
import type { Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { goTo } from '../../../tools/lab/clients/console-visitor.ts';
import { canBrowse, useConsole } from '../support/console-fixture.ts';
import { DEADLINE_MS } from '../support/lab-fixture.ts';

const PRIMARY = 'nyx-primary';
const WAIT = { timeoutMs: DEADLINE_MS };
const POLL = { timeout: DEADLINE_MS };

/** The lines in view, without those that the diff shows as deleted. */
const linesOf = (page: Page): Promise<string[]> => page.locator('.cm-line').allTextContents();

describe.skipIf(!canBrowse)('editing in the console', { timeout: 4 * DEADLINE_MS }, () => {
  const fixture = useConsole('simple');
  const api = () => fixture().session.lab.api(PRIMARY);
  const stored = async (): Promise<string> => (await api().configuration()).document;
  const configure = (document: string) => api().configure({ document, origin: 'the test' }, WAIT);
  let initial = '';
  beforeAll(async () => {
    initial = await stored();
  });
  afterEach(() => configure(initial));

  /** Opens the editor with the cursor at the end of the file. */
  async function openEditor(): Promise<Page> {
    const page = await fixture().visitor.enter(PRIMARY, { reducedMotion: 'reduce' });
    await goTo(page, '#/configuration');
    await page.locator('.cm-content').click();
    await page.keyboard.press('Control+End');
    return page;
  }

  async function untilShown(page: Page): Promise<void> {
    await page
      .locator('.screen-head')
      .getByText(`Version ${(await api().configuration()).version},`)
      .waitFor();
  }

  it('takes every key as text, also from an input method and while it offers completions', async () => {
    const page = await openEditor();
    const comment = '# /srv/nyx? gc gs gt ge gh ga ';
    await page.keyboard.type(comment);
    const input = await page.context().newCDPSession(page);
    for (const [key, text] of Object.entries({ g: 'ｇ', a: 'が', '/': 'が・' })) {
      await input.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, windowsVirtualKeyCode: 229 });
      await input.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
    }
    await input.send('Input.insertText', { text: '画・' });
    await expect.poll(() => linesOf(page), POLL).toContain(`${comment}画・`);

    await page.keyboard.press('Control+a');
    await page.keyboard.type('timin');
    await page.getByRole('option', { name: 'timing' }).hover();
    await page.keyboard.type('\nmore');
    expect(await linesOf(page)).toEqual(['timin', 'more']);
    expect(page.url()).toContain('#/configuration');

    await page.locator('h1').click();
    await page.keyboard.type('gh');
    await page.waitForURL(/#\/health/);
  });

  it('keeps the focus, the cursor and the undo history through new versions', async () => {
    const page = await openEditor();
    await configure(`${initial}# theirs\n`);
    await expect.poll(() => linesOf(page), POLL).toContain('# theirs');
    await page.keyboard.type('# first');
    await fixture().session.nyxctl(PRIMARY, 'token', 'create', 'while-typing');
    await untilShown(page);
    await page.locator('.follows').getByText('No running resources are affected').waitFor();
    await page.keyboard.type(' second');
    expect((await linesOf(page)).slice(-2)).toEqual(['# theirs', '# first second']);
    for (const _ of '# first second') await page.keyboard.press('Control+z');
    expect((await linesOf(page)).slice(-2)).toEqual(['# theirs', '']);
    await page.getByText('This is the current configuration.').waitFor();
  });
});
