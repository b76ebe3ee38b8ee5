/** Tests, with each role, the console's tasks that would otherwise need a shell on a node. */
import { execFileSync } from 'node:child_process';
import type { Locator, Page } from 'playwright-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { goTo } from '../../../tools/lab/clients/console-visitor.ts';
import { untilWhole } from '../../../tools/lab/console-clusters.ts';
import { SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { canBrowse, confirmDialog, pressInPanel, useConsole } from '../support/console-fixture.ts';
import { DEADLINE_MS, outputOf } from '../support/lab-fixture.ts';

const ROLES = ['viewer', 'operator', 'administrator'] as const;
const [PRIMARY, SECONDARY, FLOATING] = ['nyx-primary', 'nyx-secondary', SERVICE_ADDRESS];
const PASSWORD = 'correct horse battery';
const SECRET = 'a value for the BMC';
const POWER_SOCKET = '/run/nyx-lab/power/socket';
const WAIT = { timeoutMs: DEADLINE_MS };

const press = (within: Page | Locator, name: string) => within.getByRole('button', { name }).press('Enter');
const twice = (password: string) => ({ 'New password': password, Repeat: password });
const rowOf = (page: Page, card: string, hasText: string | RegExp) =>
  page.getByRole('region', { name: card }).locator('li', { hasText });

/** Fills in the open dialog and submits it. Waits until it shows the text `result`, or else until it has closed. */
async function submit(page: Page, fields: Readonly<Record<string, string>> = {}, result?: string): Promise<void> {
  const dialog = page.locator('dialog');
  for (const [label, value] of Object.entries(fields))
    await (label === 'Role' ? dialog.getByLabel(label).selectOption(value) : dialog.getByLabel(label).fill(value));
  await dialog.locator('[type="submit"]:enabled').press('Enter');
  await (result ? dialog.getByText(result).waitFor() : dialog.waitFor({ state: 'detached' }));
}

describe.skipIf(!canBrowse)('the tasks of the console', { timeout: 4 * DEADLINE_MS }, () => {
  const fixture = useConsole('simple');
  const api = () => fixture().session.lab.api(PRIMARY);
  beforeAll(async () => {
    for (const role of ROLES) await api().putUser(role, PASSWORD, role);
  });

  const passwords = new Map<string, string>();
  async function enter(name: string, place = '', host = PRIMARY): Promise<Page> {
    const { visitor } = fixture();
    const page = await visitor.open(await visitor.browse({ reducedMotion: 'reduce' }), host, place);
    await page.getByLabel('Name').fill(name);
    await page.getByLabel('Password').fill(passwords.get(name) ?? PASSWORD);
    await press(page, 'Sign in');
    await page.locator('.own').waitFor();
    return page;
  }

  const statusWith = async (page: Page, token: string | null): Promise<number> =>
    page.evaluate<number>(
      `fetch('/api/v1/session', { headers: { authorization: 'Bearer ${token}' } }).then(({ status }) => status)`,
    );

  it.each(ROLES)('the %s changes their password, stays signed in, and sees only permitted tasks', async (role) => {
    const page = await enter(role);
    const password = `new password of ${role}`;
    await page.locator('.own summary').press('Enter');
    await press(page, 'Change password');
    await submit(page, { Current: 'a wrong guess', ...twice(password), Repeat: 'a typo' }, 'passwords differ');
    await submit(page, twice(password), 'The old password is wrong');
    await submit(page, { Current: PASSWORD }, 'Your password was changed');
    passwords.set(role, password);
    expect(await api().signIn({ name: role, password })).toMatchObject({ role });
    await press(page, 'Close');
    await goTo(page, '#/admin/resource/res_nginx');
    await page.getByText(role === 'administrator' ? 'Add user' : 'needs the role administrator').waitFor();
    await page.locator('.panel .constraints').waitFor();
    expect(await page.locator('nav a[href="#/admin"]').count()).toBe(role === 'administrator' ? 1 : 0);
    expect(await page.locator('.panel').getByRole('button', { name: 'Restart' }).count()).toBe(
      role === 'viewer' ? 0 : 1,
    );
  });

  it('an administrator manages users and tokens, and finds that in the audit trail', async () => {
    const page = await enter('administrator', '#/admin');
    await press(page, 'Add user');
    await submit(page, { Name: 'operator', ...twice(PASSWORD) }, 'operator already exists');
    await submit(page, { Name: 'alice' });
    const alice = rowOf(page, 'Users', 'alice');
    await press(alice, 'Edit');
    await submit(page, { Role: 'operator' });
    const signedIn = await api().signIn({ name: 'alice', password: PASSWORD });
    expect(signedIn.role).toBe('operator');
    await press(alice, 'Sign out');
    await submit(page);
    expect(await statusWith(page, signedIn.token)).toBe(401);
    await press(alice, 'Delete');
    await submit(page, {}, 'have ended');
    await press(page, 'Close');
    await alice.waitFor({ state: 'detached' });

    await press(page, 'Create token');
    await submit(page, { Name: 'prometheus' }, 'Copy the token now');
    const token = await page.locator('dialog code').textContent();
    expect(await statusWith(page, token)).toBe(200);
    await press(page, 'Close');
    await press(rowOf(page, 'API tokens', 'prometheus'), 'Revoke');
    await submit(page);
    expect(await statusWith(page, token)).toBe(401);

    const revocation = rowOf(page, 'Audit trail', 'revokeToken');
    await revocation.getByText('prometheus').waitFor();
    expect(await fixture().visitor.barriersOf(page)).toEqual([]);
    await page.locator('.audit').getByLabel('User').fill('bob');
    await page.keyboard.press('Enter');
    await rowOf(page, 'Audit trail', 'None.').waitFor();
    await page.locator('.audit').getByLabel('User').fill('administrator');
    await page.keyboard.press('Enter');
    await revocation.waitFor();
  });

  it("gives nyxctl's advice after a new password, the deletion of an administrator and a new BMC secret", async () => {
    await api().putUser('leaver', PASSWORD, 'administrator');
    const own = await enter('leaver', '#/admin');
    await press(own, 'Add user');
    await submit(own, { Name: 'spare', Role: 'administrator', ...twice(PASSWORD) });
    await fixture().session.nyxctl(PRIMARY, 'token', 'create', 'deploy', '--user', 'leaver');
    await own.locator('.own summary').press('Enter');
    await press(own, 'Change password');
    await submit(own, { Current: PASSWORD, ...twice('another password') }, 'stay valid: deploy');
    await own.close();

    // The lab's fence agent has no password, so its socket stands in.
    await api().setSecret('bmc', `/${POWER_SOCKET}`);
    const edit = `nyxctl config show | sed 's|${POWER_SOCKET}|{ secret: bmc }|' | nyxctl config apply -`;
    await outputOf(fixture().session, PRIMARY, 'sh', '-c', edit);
    const page = await enter('administrator', '#/admin');
    await rowOf(page, 'Users', 'created by leaver').waitFor();
    for (const [row, button, fields, advice] of [
      [rowOf(page, 'Users', /^leaver/), 'Edit', twice(PASSWORD), 'stay valid: deploy'],
      [rowOf(page, 'Users', /^leaver/), 'Delete', {}, 'still have access: spare'],
      [rowOf(page, 'Secrets', /^bmc/), 'Set value', { Value: POWER_SOCKET }, 'test power-nyx-primary'],
    ] as const) {
      await press(row, button);
      await submit(page, fields, advice);
      await press(page, 'Close');
    }
  });

  it('an administrator sets a secret on all nodes, and downloads a report without its value', async () => {
    const page = await enter('administrator', '#/admin');
    await press(page, 'Add secret');
    await submit(page, { Name: 'spare-bmc', Value: 'a mistyped value' });
    const row = rowOf(page, 'Secrets', 'spare-bmc');
    await press(row, 'Set value');
    await submit(page, { Value: SECRET });
    const stored = async () =>
      (await fixture().session.lab.exec(SECONDARY, ['cat', '/etc/nyx/secrets/spare-bmc'])).stdout;
    await expect.poll(stored).toContain(SECRET);

    await press(page, 'Download report');
    page.setDefaultTimeout(3 * DEADLINE_MS);
    const [download] = await Promise.all([page.waitForEvent('download'), submit(page, {}, 'timeline.txt')]);
    const path = await download.path();
    const tar = (mode: string) => execFileSync('tar', [mode, path], { encoding: 'utf8', maxBuffer: 2 ** 28 });
    expect(tar('-tzf')).toContain(`nodes/${SECONDARY}/nyxd.log`);
    expect(tar('-xzOf').includes(SECRET)).toBe(false);
    await press(page, 'Close');
    await press(row, 'Delete');
    await submit(page);
    await row.waitFor({ state: 'detached' });
    expect(fixture().visitor.complaints).toEqual([]);
  });

  it('an operator restarts a resource, and is warned before a stop removes the address of the page', async () => {
    const { session } = fixture();
    const page = await enter('operator', '', FLOATING);
    const active = await session.activeNode();
    const pid = async () => (await session.lab.exec(active, ['pgrep', '-o', '-x', 'nginx'])).stdout;
    const before = await pid();
    await pressInPanel(page, 'resource/res_nginx', 'Restart');
    await page.locator('dialog .consequences').waitFor();
    expect(await page.getByRole('note').count()).toBe(0);
    await confirmDialog(page, 'Restart', 'res_nginx');
    await expect.poll(pid).not.toBeOneOf([before, '']);
    await untilWhole(session);

    // The address stops only because it follows this member.
    await pressInPanel(page, 'resource/res_filesystem', 'Stop');
    await page.getByRole('note').getByText(FLOATING).waitFor();
    await page.getByLabel('to confirm').fill('res_filesystem');
    await page.keyboard.press('Enter');
    await session.untilStatus('the stop', DEADLINE_MS, ({ resources }) =>
      resources.some(({ id, state }) => id === 'res_filesystem' && state === 'stopped'),
    );
    const banner = page.locator('.old');
    expect(await banner.locator('b').textContent()).not.toContain(active);
    const links = await banner.locator('a').allInnerTexts();
    expect(links).toEqual(expect.arrayContaining([PRIMARY, SECONDARY]));
    expect(links).not.toContain(FLOATING);
    await session.nyxctl(PRIMARY, 'start', 'res_filesystem');
  });

  it('only an administrator powers a fenced node on', async () => {
    const { lab } = fixture().session;
    await api().fence(SECONDARY, SECONDARY, WAIT);
    for (const role of ['viewer', 'operator']) {
      const page = await enter(role, `#/cluster/node/${SECONDARY}`);
      await page.locator('.panel').getByText('fenced', { exact: true }).waitFor();
      expect(await page.getByRole('button', { name: 'Power on' }).count()).toBe(0);
      await page.close();
    }
    const page = await enter('administrator');
    expect(await lab.machine(SECONDARY)).toMatchObject({ power: 'off' });
    await press(page.locator('main'), 'Power on');
    await submit(page);
    expect(await lab.machine(SECONDARY)).toMatchObject({ power: 'on' });
    await untilWhole(fixture().session);
  });
});
