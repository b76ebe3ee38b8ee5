/** The buttons that open the configuration forms. Only administrators see them. */
import type { StatusView } from '@nyx/contract';
import { dialogSignal, session } from '../session.ts';
import { texts } from '../texts/index.ts';

/** The subject of a form. Without `id`, the form adds an entry. The ID of a constraint is its text. */
export type FormSubject =
  | { readonly noun: 'resource'; readonly id?: string; readonly group?: string }
  | { readonly noun: 'fence-device'; readonly id?: string }
  | { readonly noun: 'constraint'; readonly id?: string; readonly resource?: string };

export const openForm = dialogSignal<FormSubject | null>(null);

export const mayConfigure = (): boolean => session.value?.role === 'administrator';

export const FormButton = ({ subject, words }: { readonly subject: FormSubject; readonly words?: string }) =>
  mayConfigure() ? (
    <button
      type="button"
      onClick={() => {
        openForm.value = subject;
      }}
    >
      {words ?? texts().configuration.edit}…
    </button>
  ) : null;

export const AddButton = () => <FormButton subject={{ noun: 'resource' }} words={texts().configuration.add} />;

/** `id` names a primitive, a group or a clone. */
export function ResourceEditButtons({ status, id }: { readonly status: StatusView; readonly id: string }) {
  const t = texts().configuration;
  const group = status.resources.find((each) => each.id === id || each.group === id)?.group;
  return (
    <>
      <FormButton subject={{ noun: 'resource', id }} />
      {group ? <FormButton subject={{ noun: 'resource', group }} words={t.addMember} /> : null}
      <FormButton subject={{ noun: 'constraint', resource: group ?? id }} words={t.addConstraint} />
    </>
  );
}
