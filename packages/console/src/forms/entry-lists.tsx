/** Folded lists of all resources, fence devices and constraints. Each entry opens its form. */
import type { EditableEntries } from '@nyx/contract';
import { FormButton } from '../parts/edit-buttons.tsx';
import { ApiError } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { Pending, useLoaded } from './review.tsx';

export function EntryLists({ version }: { readonly version: number }) {
  const t = formTexts();
  const entries = useLoaded<EditableEntries>('configuration/entries', version);
  return (
    <div class="entry-lists">
      {(['resource', 'fence', 'constraint'] as const).map((noun) => (
        <div key={noun}>
          <FormButton subject={{ noun }} words={t.adding[noun]} />
          <details>
            <summary>{t.lists[noun]}</summary>
            <div class="matches">
              {entries === null || entries instanceof ApiError ? (
                <Pending error={entries} />
              ) : (
                { resource: entries.resources, fence: entries.fenceDevices, constraint: entries.constraints }[noun]
                  .map((each) => ('id' in each ? each.id : each.text))
                  .map((id) => <FormButton key={id} subject={{ noun, id }} words={id} />)
              )}
            </div>
          </details>
        </div>
      ))}
    </div>
  );
}
