/** The dialog in which users of any role change their own password. */

import { to } from '@nyx/api/requests';
import { isChangingPassword } from '../parts/top-bar.tsx';
import { ask, replaceSession } from '../session.ts';
import { adminTexts } from '../texts/admin.ts';
import { texts } from '../texts/index.ts';
import { NewPasswordFields, newPassword, type Task, TaskDialog } from './task-dialog.tsx';

export function PasswordDialog() {
  const t = adminTexts();
  const task: Task = {
    title: texts().page.changePassword,
    detail: t.passwordDetail,
    verb: t.save,
    fields: (
      <>
        <label>
          {t.oldPassword}
          <input name="old" type="password" autocomplete="current-password" required />
        </label>
        <NewPasswordFields />
      </>
    ),
    async run(field, show) {
      const answer = ask(to('PUT session/password', { body: { old: field('old'), new: newPassword(field) } }));
      await replaceSession(answer.then(({ advice: _, ...session }) => session));
      show(t.passwordChanged, ...(await answer).advice);
    },
  };
  return (
    <TaskDialog
      task={task}
      onClose={() => {
        isChangingPassword.value = false;
      }}
    />
  );
}
