/** The tasks of the Admin screen, each with its fields and its API request. */
import type { Advised, CreatedToken } from '@nyx/api/client';
import type { User, UserRole } from '@nyx/contract';
import { ApiError, get, post, put, remove, send } from '../session.ts';
import { adminTexts } from '../texts/admin.ts';
import { texts } from '../texts/index.ts';
import { Choice, NewPasswordFields, newPassword, type Task } from './task-dialog.tsx';

const TOKEN_DAYS = [1, 30, 90, 365];
const REPORT_HOURS = [2, 24, 72, 168];
/** The browser reads the downloaded data some time after the click. */
const DOWNLOAD_MS = 60_000;

type Collection = 'users' | 'tokens' | 'secrets';
const at = (collection: Collection, name: string): string => `${collection}/${encodeURIComponent(name)}`;

/** An entry as the screen showed it when its dialog was opened. */
export interface Listed {
  readonly name: string;
  readonly revision: string;
}

/** Returns a path whose request is refused if the entry has changed since it was listed, or is gone. */
const ifUnchanged = (collection: Collection, { name, revision }: Listed, below = ''): string =>
  `${at(collection, name)}${below}?${new URLSearchParams({ revision })}`;

/** The API would replace an entry of the same name. */
async function newEntry(collection: Collection, name: string): Promise<string> {
  const { [collection]: entries } = await get<Record<Collection, readonly { readonly name: string }[]>>(collection);
  if (entries.some((each) => each.name === name)) throw new ApiError(0, adminTexts().exists(name));
  return at(collection, name);
}

const NameField = () => (
  <label>
    {adminTexts().name}
    <input name="name" autocomplete="off" autocapitalize="off" spellcheck={false} required />
  </label>
);

const RoleField = ({ initial = 'viewer' }: { readonly initial?: UserRole | undefined }) => (
  <Choice label={adminTexts().role} name="role" options={Object.entries(texts().health.roles)} initial={initial} />
);

/** Edits the user, or adds one. */
export function userTask(user?: User): Task {
  const t = adminTexts();
  return {
    title: user ? t.editTitle(user.name) : t.addUser,
    doneTitle: t.saved,
    detail: user ? t.editDetail : t.rolesDetail,
    verb: t.save,
    fields: (
      <>
        {user ? null : <NameField />}
        <RoleField initial={user?.role} />
        <NewPasswordFields isOptional={user !== undefined} />
      </>
    ),
    async run(field, show) {
      const role = field('role') === user?.role ? undefined : field('role');
      const password = newPassword(field) || undefined;
      if (role === undefined && password === undefined) return;
      const body = { role, password, createOnly: user ? undefined : true };
      const path = user ? ifUnchanged('users', user) : await newEntry('users', field('name'));
      show(...(await put<Advised>(path, body)).advice);
    },
  };
}

export const signOutTask = (user: User): Task => ({
  title: adminTexts().signOutTitle(user.name),
  detail: adminTexts().signOutDetail,
  verb: texts().page.signOut,
  run: () => send('DELETE', ifUnchanged('users', user, '/sessions')),
});

export function removalTask(collection: Collection, entry: Listed): Task {
  const { name } = entry;
  const t = adminTexts();
  return {
    title: collection === 'tokens' ? t.revokeTitle(name) : t.removeTitle(name),
    doneTitle: t.removed(name),
    detail: { users: t.removeUserDetail, tokens: t.revokeDetail, secrets: t.removeSecretDetail }[collection],
    verb: collection === 'tokens' ? t.revoke : t.remove,
    isGrave: true,
    async run(_, show) {
      const { advice = [] } = await remove<Partial<Advised>>(ifUnchanged(collection, entry));
      show(...advice);
    },
  };
}

export function tokenTask(): Task {
  const t = adminTexts();
  const lifetimes = TOKEN_DAYS.map((days) => [`${days}d`, `${days} ${texts().units.d}`] as const);
  return {
    title: t.createToken,
    detail: t.tokenDetail,
    verb: t.createToken,
    fields: (
      <>
        <NameField />
        <RoleField />
        <Choice label={t.lifetime} name="lifetime" options={[...lifetimes, ['', t.unlimited]]} initial="90d" />
      </>
    ),
    async run(field, show) {
      const wanted = { name: field('name'), role: field('role'), expiresIn: field('lifetime') || undefined };
      const { changed, token } = await post<CreatedToken>('tokens', wanted);
      if (!changed) throw new ApiError(0, t.exists(wanted.name));
      show(
        <>
          {t.tokenOnce}
          <code>{token}</code>
        </>,
      );
    },
  };
}

/** Sets the secret, or adds one. */
export function secretTask(secret?: Listed): Task {
  const t = adminTexts();
  return {
    title: secret ? t.replaceTitle(secret.name) : t.addSecret,
    doneTitle: t.saved,
    detail: t.secretDetail,
    verb: t.save,
    fields: (
      <>
        {secret ? null : <NameField />}
        <label>
          {t.value}
          <input name="value" type="password" autocomplete="new-password" required />
        </label>
      </>
    ),
    async run(field, show) {
      const path = secret ? ifUnchanged('secrets', secret) : await newEntry('secrets', field('name'));
      show(...(await put<Advised>(path, { value: field('value') })).advice);
    },
  };
}

export function reportTask(): Task {
  const t = adminTexts();
  const periods = REPORT_HOURS.map((hours) => [String(hours), `${hours} ${texts().units.h}`] as const);
  return {
    title: t.report,
    detail: t.reportDetail,
    verb: t.download,
    fields: <Choice label={t.period} name="hours" options={periods} initial="24" />,
    async run(field, show) {
      const download = `nyx-report-${new Date().toISOString().replace(/[-:]|\.\d+/g, '')}.tar.gz`;
      const response = await send('POST', 'report', { hours: Number(field('hours')) });
      const href = URL.createObjectURL(await response.blob());
      Object.assign(document.createElement('a'), { href, download }).click();
      setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
      show(t.reportDone(download));
    },
  };
}
