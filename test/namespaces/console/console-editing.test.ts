/** Tests the console's editor and dialogs key by key, while another administrator changes the cluster. */
import type { Locator, Page } from 'playwright-core';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { goTo } from '../../../tools/lab/clients/console-visitor.ts';
import { canBrowse, pressInPanel, useConsole } from '../support/console-fixture.ts';
import { DEADLINE_MS, otherThan } from '../support/lab-fixture.ts';

const PRIMARY = 'nyx-primary';
const PASSWORD = 'correct horse battery';
const WAIT = { timeoutMs: DEADLINE_MS };
const POLL = { timeout: DEADLINE_MS };

/** The lines in view, without those that the diff shows as deleted. */
const linesOf = (page: Page): Promise<string[]> => page.locator('.cm-line').allTextContents();

const press = (within: Page | Locator, name: string) => within.getByRole('button', { name }).press('Enter');
const rowOf = (page: Page, card: string, hasText: string) =>
  page.getByRole('region', { name: card }).locator('li', { hasText });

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

  it('keeps the focus, the cursor and the undo history through new versions, and does not warn of a token', async () => {
    const page = await openEditor();
    await configure(`${initial}# theirs\n`);
    await expect.poll(() => linesOf(page), POLL).toContain('# theirs');
    await page.keyboard.type('# first');
    await fixture().session.nyxctl(PRIMARY, 'token', 'create', 'while-typing');
    await untilShown(page);
    await page.locator('.follows').getByText('No running resources are affected').waitFor();
    expect(await page.locator('.follows').innerText()).not.toMatch(/undo|has changed/);
    await page.keyboard.type(' second');
    expect((await linesOf(page)).slice(-2)).toEqual(['# theirs', '# first second']);
    for (const _ of '# first second') await page.keyboard.press('Control+z');
    expect((await linesOf(page)).slice(-2)).toEqual(['# theirs', '']);
    await page.getByText('This is the current configuration.').waitFor();
  });

  it('merges a service that a colleague adds while the user writes another one', async () => {
    const page = await openEditor();
    await page.locator('.cm-line', { hasText: /^resources:/ }).click();
    await page.keyboard.press('End');
    await page.keyboard.type('\n');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.type('  gateway: { agent: ocf:heartbeat:Dummy,');
    await configure(initial.replace('resources:\n', '$&  theirs: { agent: ocf:heartbeat:Dummy }\n'));
    await page.locator('.merge', { hasText: 'now include' }).getByText('resource theirs').waitFor();
    await page.keyboard.type(' parameters: { state: /run/gateway.state } }');
    await page.locator('.follows li', { hasText: 'start gateway' }).waitFor();
    await page.getByRole('button', { name: 'Apply' }).click();
    await page.getByText('Applied as version').waitFor();
    expect(await stored()).toMatch(/^ {2}theirs: .*\n {2}gateway: .*state: \/run\/gateway.state } }$/m);
  });

  it('overwrites a line only after a confirmation of that conflict, and keeps the other changes', async () => {
    await configure(`${initial}# note`);
    const page = await openEditor();
    await page.keyboard.type(' of mine');
    const [apply, confirmation] = [page.getByRole('button', { name: 'Apply' }), page.getByLabel('Overwrite')];
    await fixture().session.lab.exec(
      PRIMARY,
      ['nyxctl', 'config', 'apply', '--reason', 'a better note', '-'],
      `# head\n${initial}# note of theirs`,
    );
    await page.locator('.merge', { hasText: /a better note.*root.*# note of theirs/s }).waitFor();
    await page.locator('.follows').getByText('No running resources are affected').waitFor();
    expect(await apply.isDisabled()).toBe(true);
    expect(await fixture().visitor.barriersOf(page)).toEqual([]);
    await confirmation.check();
    await configure(`# head\n${initial}# note, changed again`);
    await page.locator('.merge').getByText('# note, changed again').waitFor();
    expect(await confirmation.isChecked()).toBe(false);

    await page.getByRole('button', { name: 'Load into editor' }).last().click();
    await press(page.getByRole('dialog', { name: 'Replace your draft?' }), 'Cancel');
    await confirmation.check();
    await apply.click();
    await page.getByText('Applied as version').waitFor();
    expect(await stored()).toBe(`# head\n${initial}# note of mine`);
  });

  async function openAdmin(): Promise<Page> {
    const page = await fixture().visitor.enter(PRIMARY, { reducedMotion: 'reduce' });
    await goTo(page, '#/admin');
    return page;
  }

  async function typePassword(page: Page): Promise<void> {
    for (const label of ['New password', 'Repeat']) await page.getByLabel(label).pressSequentially('another password');
  }

  it('lets no open dialog undo a demotion or a deletion, and sends only the edited field', async () => {
    const roleOf = async (name: string) => (await api().users()).find((each) => each.name === name)?.role;
    await api().putUser('alice', PASSWORD, 'administrator');
    const page = await openAdmin();
    const alice = rowOf(page, 'Users', 'alice');
    await press(alice, 'Edit');
    await typePassword(page);
    await api().setRole('alice', 'viewer');
    const [request] = await Promise.all([page.waitForRequest(/users\/alice/), page.keyboard.press('Enter')]);
    expect(request.postDataJSON()).toEqual({ password: 'another password' });
    await page.getByRole('alert').getByText('has changed alice').waitFor();
    await press(page, 'Cancel');

    await alice.getByText('viewer').waitFor();
    await press(alice, 'Edit');
    await typePassword(page);
    await page.keyboard.press('Enter');
    await page.locator('dialog form').waitFor({ state: 'detached' });
    expect(await api().signIn({ name: 'alice', password: 'another password' })).toMatchObject({ role: 'viewer' });

    await page.reload();
    await press(alice, 'Edit');
    await typePassword(page);
    await api().removeUser('alice');
    await page.keyboard.press('Enter');
    await page.getByRole('alert').getByText('has deleted alice').waitFor();
    expect(await roleOf('alice')).toBeUndefined();
  });

  it('lets no open dialog replace a newer secret or revoke a newer token', async () => {
    await api().setSecret('shared', 'first');
    await api().createToken('deploy', 'viewer');
    const page = await openAdmin();
    await press(rowOf(page, 'Secrets', 'shared'), 'Set value');
    await page.getByLabel('Value', { exact: true }).pressSequentially('mine');
    await api().setSecret('shared', 'theirs');
    await page.keyboard.press('Enter');
    await page.getByRole('alert').getByText('has changed shared').waitFor();
    await press(page, 'Cancel');
    await press(rowOf(page, 'API tokens', 'deploy'), 'Revoke');
    await api().revokeToken('deploy');
    await api().createToken('deploy', 'operator');
    await press(page.getByRole('dialog'), 'Revoke');
    await page.getByRole('alert').getByText('has changed deploy').waitFor();
  });

  it('closes every dialog when the session ends', async () => {
    await api().putUser('returner', PASSWORD, 'administrator');
    const { visitor } = fixture();
    const page = await visitor.open(await visitor.browse({ reducedMotion: 'reduce' }), PRIMARY);
    const signIn = async (): Promise<void> => {
      await page.getByLabel('Name').press('Control+a');
      await page.getByLabel('Name').pressSequentially('returner');
      await page.getByLabel('Password').pressSequentially(`${PASSWORD}\n`);
      await page.locator('.own').waitFor();
    };
    await signIn();
    for (const button of ['Cluster maintenance', 'Add…', 'Change password']) {
      if (button === 'Change password') await page.locator('.own summary').press('Enter');
      await press(page, button);
      await page.getByRole('dialog').waitFor();
      await api().endSessions('returner');
      await page.getByRole('button', { name: 'Sign in' }).waitFor();
      await signIn();
      // The code of a form loads on demand, so a reopened dialog could appear later than the page.
      await goTo(page, '#/health');
      await page.locator('.curve').first().waitFor();
      expect([button, await page.locator('dialog').count()]).toEqual([button, 0]);
      await goTo(page, '#/cluster');
    }
  });

  it('shows when a token was last used on any node, and explains an invalid name', async () => {
    const { session } = fixture();
    const { token } = await api().createToken('metrics', 'viewer');
    const page = await openAdmin();
    await rowOf(page, 'API tokens', 'metrics').getByText('no use recorded').waitFor();
    const url = await fixture().visitor.urlOf(otherThan(session, PRIMARY));
    await page.request.get(new URL('/api/v1/nodes', url).href, { headers: { authorization: `Bearer ${token}` } });
    await rowOf(page, 'API tokens', 'metrics')
      .getByText(/last used \d\d:\d\d/)
      .waitFor();
    expect((await session.nyxctl(PRIMARY, 'token', 'list')).stdout).toMatch(/^metrics .* never +\d{4}-.* UTC$/m);
    await press(page, 'Add secret');
    await page.getByLabel('Name').pressSequentially('my bmc');
    await page.getByLabel('Value', { exact: true }).pressSequentially('hidden\n');
    await page.getByRole('alert').getByText('begin with a letter or underscore').waitFor();
  });

  it('offers a secret that is not used yet, and leaves no password of a refused form behind', async () => {
    await api().setSecret('spare', 'first');
    const secrets = async () => (await api().secrets()).map(({ name }) => name);
    const before = await secrets();
    const page = await fixture().visitor.enter(PRIMARY, { reducedMotion: 'reduce' });
    const dialog = page.getByRole('dialog');
    await press(page, 'Add…');
    await press(dialog, 'Fence device');
    await dialog.getByLabel('Agent').pressSequentially('fence_ipmilan');
    await dialog.getByRole('button', { name: 'fence_ipmilan', exact: true }).press('Enter');
    const stored = dialog.getByLabel('Or use a stored secret for password', { exact: true });
    await stored.getByRole('option', { name: 'spare' }).waitFor({ state: 'attached' });
    for (const [label, value] of Object.entries({ Name: 'bmc', ip: '127.0.0.1', password: 'hidden' }))
      await dialog.getByLabel(label, { exact: true }).pressSequentially(value);
    await dialog.getByRole('checkbox', { name: PRIMARY }).check();
    await press(dialog, 'Preview');
    await dialog.getByText('nyxctl secret set').waitFor();
    await configure(`${initial}# theirs\n`);
    await press(dialog, 'Apply');
    await dialog.getByRole('button', { name: 'Reload and keep my input' }).waitFor();
    expect(await secrets()).toEqual(before);
  });

  it('removes a running resource only after its name is typed, and restores it although it was overtaken', async () => {
    await configure(initial.replace('resources:\n', '$&  extra: { agent: ocf:heartbeat:Dummy }\n'));
    const { version } = await api().configuration();
    const page = await fixture().visitor.enter(PRIMARY, { reducedMotion: 'reduce' });
    const dialog = page.getByRole('dialog');
    await pressInPanel(page, 'resource/extra', 'Edit');
    await dialog.locator('button:enabled', { hasText: 'Remove' }).press('Enter');
    await dialog.getByLabel('Type extra to confirm').waitFor();
    expect(await dialog.getByRole('button', { name: 'Remove' }).isDisabled()).toBe(true);
    await dialog.getByLabel('Type extra to confirm').pressSequentially('extra\n');
    await press(dialog, 'Close');

    await goTo(page, '#/configuration');
    await press(page.locator('.version', { hasText: `Version ${version}` }), 'Restore');
    await dialog.getByText('start extra').waitFor();
    await configure(`${initial}# theirs\n`);
    await press(dialog, 'Restore');
    await dialog.getByText('Only comments or formatting changed').waitFor();
    await press(dialog, 'Preview again');
    await dialog.getByText('start extra').waitFor();
    await press(dialog, 'Restore');
    await dialog.getByText('Applied as version').waitFor();
    const last = (await api().events(0)).events.findLast(({ kind }) => kind === 'configuration');
    expect(last?.message).toContain('the console');
  });

  it('lets a viewer type nothing in the editor, and says why the session has ended', async () => {
    await api().putUser('reader', PASSWORD, 'viewer');
    const { visitor } = fixture();
    const { code } = await api().createSignInCode('reader');
    const page = await visitor.open(await visitor.browse(), PRIMARY, `#code=${code}`);
    await page.locator('.verdict').waitFor();
    await goTo(page, '#/configuration');
    await page.locator('.cm-content').click();
    const before = await linesOf(page);
    await page.keyboard.type('typed\n');
    expect(await linesOf(page)).toEqual(before);
    await api().endSessions('reader');
    await page.getByRole('status').getByText('Your session has ended').waitFor();
  });

  it('loads a screen that was opened while the node was away, and keeps its filters through a reload', async () => {
    const page = await fixture().visitor.enter(PRIMARY, { timezoneId: 'Asia/Tokyo' });
    await page
      .locator('.verdict')
      .getByText(/^Since .* UTC\+9\.$/)
      .waitFor();
    await page.context().setOffline(true);
    await Promise.all([
      page.waitForEvent('requestfailed', (request) => !request.url().includes('/api/')),
      page.keyboard.type('gs'),
    ]);
    await page.context().setOffline(false);
    await page.locator('select[name="node"]').selectOption(PRIMARY);
    await page.getByRole('searchbox').pressSequentially('joined nyx');
    await page.waitForURL(/joined\+nyx/);
    await page.reload();
    expect(await page.locator('select[name="node"]').inputValue()).toBe(PRIMARY);
    expect(await page.getByRole('searchbox').inputValue()).toBe('joined nyx');
  });
});
