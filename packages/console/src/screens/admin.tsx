/** The Admin screen: users, tokens, secrets, the audit trail and the support report. */

import type { TokenSummary } from '@nyx/api/client';
import { type AnswerOf, type ApiRequest, to } from '@nyx/api/requests';
import type { SecretSummary, User } from '@nyx/contract';
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import {
  type Listed,
  removalTask,
  reportTask,
  secretTask,
  signOutTask,
  tokenTask,
  userTask,
} from '../forms/admin-tasks.tsx';
import { type Task, TaskDialog } from '../forms/task-dialog.tsx';
import { minuteMs } from '../live.ts';
import { Card, CardRow } from '../parts/card.tsx';
import { useLatest } from '../parts/latest.ts';
import { dialogSignal, session } from '../session.ts';
import { adminTexts } from '../texts/admin.ts';
import { texts } from '../texts/index.ts';
import { moment } from '../texts/times.ts';
import { AuditTrail } from './audit-trail.tsx';

const openTask = dialogSignal<Task | null>(null);
/** Rises with each task that is completed or closed, so that the lists are loaded again. */
const round = signal(0);

function closeTask(): void {
  openTask.value = null;
  round.value += 1;
}

const TaskButton = ({ task, words = task.verb }: { readonly task: Task; readonly words?: string }) => (
  <button
    type="button"
    data-weight={task.isGrave ? 'grave' : undefined}
    onClick={() => {
      openTask.value = task;
    }}
  >
    {words}…
  </button>
);

const joined = (...parts: readonly (string | false)[]): string => parts.filter(Boolean).join(' · ');

function userRow(user: User) {
  const t = adminTexts();
  const { name, role, passwordSet, createdBy } = user;
  // An administrator who removed their own access could regain it only as root on a node.
  const isOwn = name === session.value?.name;
  return (
    <CardRow
      key={name}
      name={name}
      detail={joined(
        texts().health.roles[role],
        isOwn && t.you,
        !passwordSet && t.noPassword,
        createdBy !== null && t.createdBy(createdBy),
      )}
    >
      {isOwn ? null : (
        <div class="acts">
          <TaskButton task={userTask(user)} words={t.edit} />
          <TaskButton task={signOutTask(user)} />
          <TaskButton task={removalTask('users', user)} />
        </div>
      )}
    </CardRow>
  );
}

function tokenRow(token: TokenSummary) {
  const { name, user, role, expiresAt, lastUsedAt } = token;
  const t = adminTexts();
  const end =
    expiresAt && (Date.parse(expiresAt) <= minuteMs.value ? t.expired : t.expires(moment(expiresAt, minuteMs.value)));
  const use = lastUsedAt === null ? t.notUsed : t.lastUsed(moment(lastUsedAt, minuteMs.value));
  return (
    <CardRow key={name} name={name} detail={joined(texts().health.roles[role], user, end ?? t.unlimited, use)}>
      <div class="acts">
        <TaskButton task={removalTask('tokens', token)} />
      </div>
    </CardRow>
  );
}

function tokenRows({ tokens, missingNodes }: AnswerOf<'GET tokens'>) {
  const note = (
    <li key="?" class="muted">
      {adminTexts().missingUses(missingNodes.join(', '))}
    </li>
  );
  return [...tokens.map(tokenRow), tokens.length > 0 && missingNodes.length > 0 ? note : null];
}

function secretRow(secret: SecretSummary & Listed) {
  const { name, usedBy, missingOn } = secret;
  const t = adminTexts();
  const users = usedBy.map(({ id }) => id).join(', ');
  return (
    <CardRow key={name} name={name} detail={users ? t.usedBy(users) : t.unused}>
      {missingOn.length > 0 ? <span data-tone="warn">{t.missingOn(missingOn.join(', '))}</span> : null}
      <div class="acts">
        <TaskButton task={secretTask(secret)} words={t.replace} />
        {users ? null : <TaskButton task={removalTask('secrets', secret)} />}
      </div>
    </CardRow>
  );
}

interface ListProperties<Answer> {
  readonly kind: 'user' | 'token' | 'secret';
  readonly request: ApiRequest<Answer>;
  readonly rows: (answer: Answer) => readonly ComponentChildren[];
  readonly add: Task;
}

function List<Answer>({ kind, request, rows, add }: ListProperties<Answer>) {
  const answer = useLatest(request, undefined, round.value);
  const last = (
    <li key="">
      <TaskButton task={add} words={add.title} />
    </li>
  );
  return (
    <Card title={adminTexts()[`${kind}s`]} command={`nyxctl ${kind} list`} empty="">
      {answer ? [...rows(answer), last] : undefined}
    </Card>
  );
}

export function AdminScreen() {
  const t = adminTexts();
  useEffect(() => closeTask, []);
  if (session.value?.role !== 'administrator') return <p class="waiting">{t.needsAdministrator}</p>;
  return (
    <>
      <header class="screen-head">
        <h1>{t.title}</h1>
        <TaskButton task={reportTask()} />
      </header>
      <div class="cards admin">
        <List kind="user" request={to('GET users')} rows={({ users }) => users.map(userRow)} add={userTask()} />
        <div>
          <List kind="token" request={to('GET tokens')} rows={tokenRows} add={tokenTask()} />
          <List
            kind="secret"
            request={to('GET secrets')}
            rows={({ secrets }) => secrets.map(secretRow)}
            add={secretTask()}
          />
        </div>
        <AuditTrail round={round.value} />
      </div>
      {openTask.value && (
        <TaskDialog
          task={openTask.value}
          onClose={closeTask}
          onDone={() => {
            round.value += 1;
          }}
        />
      )}
    </>
  );
}
