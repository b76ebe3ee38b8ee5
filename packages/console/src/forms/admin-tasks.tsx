/** The tasks of the Admin screen, each with its fields and its API request. */

import { to } from '@nyx/api/requests';
import type { User, UserRole } from '@nyx/contract';
import { ApiError, ask, send } from '../session.ts';
import { adminTexts } from '../texts/admin.ts';
import { texts } from '../texts/index.ts';
import { Choice, NewPasswordFields, newPassword, type Task } from './task-dialog.tsx';

const TOKEN_DAYS = [1, 30, 90, 365];
const REPORT_HOURS = [2, 24, 72, 168];
/** The browser reads the downloaded data some time after the click. */
const DOWNLOAD_MS = 60_000;

type Collection = 'users' | 'tokens' | 'secrets';

/** An entry as the screen showed it when its dialog was opened. */
export interface Listed {
  readonly name: string;
  readonly revision: string;
}

/** Names an entry in a request, which is refused if the entry has changed since it was listed, or is gone. */
const ifUnchanged = ({ name, revision }: Listed) => ({ path: { name }, query: { revision } });

/** Names a new entry in a request. The API would replace an entry of the same name. */
function newEntry(entries: readonly Listed[], name: string) {
  if (entries.some((each) => each.name === name)) throw new ApiError(0, adminTexts().exists(name));
  return { path: { name } };
}

/** The value of a {@link RoleField}. */
const roleIn = (field: (name: string) => string): UserRole => field('role') as UserRole;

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
      const role = field('role') === user?.role ? undefined : roleIn(field);
      const password = newPassword(field) || undefined;
      if (role === undefined && password === undefined) return;
      const body = { role, password, createOnly: user ? undefined : true };
      const entry = user ? ifUnchanged(user) : newEntry((await ask(to('GET users'))).users, field('name'));
      show(...(await ask(to('PUT users/{name}', { ...entry, body }))).advice);
    },
  };
}

export const signOutTask = (user: User): Task => ({
  title: adminTexts().signOutTitle(user.name),
  detail: adminTexts().signOutDetail,
  verb: texts().page.signOut,
  run: () => send(to('DELETE users/{name}/sessions', ifUnchanged(user))),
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
      const answer = await ask(to(`DELETE ${collection}/{name}`, ifUnchanged(entry)));
      if ('advice' in answer) show(...answer.advice);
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
      const wanted = { name: field('name'), role: roleIn(field), expiresIn: field('lifetime') || undefined };
      const { changed, token } = await ask(to('POST tokens', { body: wanted }));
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
      const entry = secret ? ifUnchanged(secret) : newEntry((await ask(to('GET secrets'))).secrets, field('name'));
      show(...(await ask(to('PUT secrets/{name}', { ...entry, body: { value: field('value') } }))).advice);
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
      const response = await send(to('POST report', { body: { hours: Number(field('hours')) } }));
      const href = URL.createObjectURL(await response.blob());
      Object.assign(document.createElement('a'), { href, download }).click();
      setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
      show(t.reportDone(download));
    },
  };
}
