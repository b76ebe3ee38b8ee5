/**
 * The Configuration screen: an editor that shows a draft's validation errors, its diff against the current
 * configuration, and the actions that it would cause. Nothing changes until the draft is applied.
 */

import type { CurrentConfiguration } from '@nyx/api/client';
import { to } from '@nyx/api/requests';
import type { ConfigurationPlan, StatusView } from '@nyx/contract';
import { printable } from '@nyx/foundation/printable';
import { useEffect, useRef, useState } from 'preact/hooks';
import { type Draft, editDraft, markSent, ownDraft, rebaseDraft } from '../draft.ts';
import { type AppliedChange, ApplyForm, ChangeResult, ORIGIN, Pending, PlanView, useLoaded } from '../forms/review.tsx';
import { TaskDialog } from '../forms/task-dialog.tsx';
import { Versions, VersionsSince } from '../forms/versions.tsx';
import { FormButton, mayConfigure } from '../parts/edit-buttons.tsx';
import { type Editor, openEditor } from '../parts/editor.ts';
import { untilAnswered } from '../parts/queries.ts';
import { ApiError, ask } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { texts } from '../texts/index.ts';

/** The delay between the last keystroke and the validation of the draft. */
const PAUSE_MS = 500;

/**
 * Returns the dry run of the draft after a pause in typing, and `null` until then. Repeats the dry run after every
 * cluster event.
 */
function usePlan(
  draft: string | undefined,
  { configuration, lastEvent }: StatusView,
): ConfigurationPlan | ApiError | null {
  const [plan, setPlan] = useState<ConfigurationPlan | ApiError | null>(null);
  useEffect(() => setPlan(null), [draft, configuration.version]);
  useEffect(() => {
    if (draft === undefined) return;
    const own = new AbortController();
    const timer = setTimeout(() => {
      const request = to('POST configuration/plan', { body: { document: draft, origin: ORIGIN } });
      untilAnswered(() => ask(request, own.signal), own.signal).then(setPlan, () => {});
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      own.abort();
    };
  }, [draft, configuration.version, lastEvent]);
  return plan;
}

/** The text of the file is not sanitized like the rest of a response. */
const printableLine = (line: string): string => ' '.repeat(Math.max(0, line.search(/\S/))) + printable(line);

interface MergeProperties {
  readonly draft: Draft;
  readonly isConfirmed: boolean;
  readonly confirm: (isConfirmed: boolean) => void;
}

/** Says who has changed the file since the draft began, and asks before the draft overwrites any of that. */
function MergeNotice({ draft: { mergedSince, base, conflicts }, isConfirmed, confirm }: MergeProperties) {
  const t = texts().configuration;
  if (mergedSince === null) return null;
  return (
    <div class="merge" data-tone={conflicts.length > 0 ? 'bad' : undefined}>
      <p>{conflicts.length > 0 ? t.conflicting : t.merged}</p>
      <VersionsSince since={mergedSince} current={base.version} />
      {conflicts.map(({ lines, isDeletion }, index) => (
        <figure key={index}>
          <figcaption>{isDeletion ? t.theirDeletion : t.theirLines}</figcaption>
          <pre>{lines.map(printableLine).join('\n')}</pre>
        </figure>
      ))}
      {conflicts.length === 0 ? null : (
        <label>
          <input
            type="checkbox"
            checked={isConfirmed}
            onChange={({ currentTarget }) => confirm(currentTarget.checked)}
          />
          {t.overwrite}
        </label>
      )}
    </div>
  );
}

interface FollowsProperties {
  readonly draft: Draft | null;
  readonly plan: ConfigurationPlan | ApiError | null;
  readonly revert: () => void;
}

/** Shows the actions that the draft would cause, and the buttons to apply or discard it. */
function Follows({ draft, plan, revert }: FollowsProperties) {
  const t = texts().configuration;
  const [result, setResult] = useState<AppliedChange | null>(null);
  // A confirmation covers only the conflicts that the user has seen.
  const [confirmed, setConfirmed] = useState<Draft['conflicts']>([]);
  useEffect(() => {
    if (draft !== null) setResult(null);
  }, [draft?.text]);
  const isConfirmed = draft?.conflicts.every((each) => confirmed.includes(each)) ?? false;
  const isReady = draft && isConfirmed && !(plan instanceof ApiError) && plan?.consequences;
  const preview = plan === null || plan instanceof ApiError ? <Pending error={plan} /> : <PlanView plan={plan} />;
  return (
    <section class="follows" aria-live="polite">
      <h2>{formTexts().draft}</h2>
      {result ? <ChangeResult result={result} /> : null}
      {draft ? (
        <MergeNotice
          draft={draft}
          isConfirmed={isConfirmed}
          confirm={(is) => setConfirmed(is ? draft.conflicts : [])}
        />
      ) : (
        <p class="muted">{t.noChange}</p>
      )}
      {draft && mayConfigure() ? preview : null}
      {mayConfigure() ? (
        <ApplyForm
          change={isReady ? { document: draft.text, origin: ORIGIN, base: draft.base.version } : null}
          command="nyxctl config edit"
          onSent={() => draft && markSent(draft)}
          onApplied={setResult}
        >
          {draft ? (
            <button type="button" class="quiet" onClick={revert}>
              {t.revert}
            </button>
          ) : null}
        </ApplyForm>
      ) : (
        <p class="muted">{t.readOnly}</p>
      )}
    </section>
  );
}

/** Opens the editor once `current` has loaded, and keeps it open through later versions. */
function useEditor(current: CurrentConfiguration | null) {
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | null>(null);
  const shown = useRef(current);
  useEffect(() => {
    if (!current || !place.current) return;
    shown.current = current;
    const text = rebaseDraft(current);
    if (editor.current) editor.current.rebase(current.document, text);
    else
      editor.current = openEditor(
        place.current,
        current.document,
        text,
        (typed) => editDraft(typed, shown.current ?? current),
        !mayConfigure(),
      );
  }, [current]);
  useEffect(() => () => editor.current?.close(), []);
  return { place, editor };
}

/** Returns the current configuration, with the line endings of the editor. */
function useCurrent(version: number): CurrentConfiguration | null {
  const [current, setCurrent] = useState<CurrentConfiguration | null>(null);
  const loaded = useLoaded(to('GET configuration'), version);
  useEffect(() => {
    if (loaded === null || loaded instanceof ApiError) return;
    setCurrent({ ...loaded, document: loaded.document.replaceAll(/\r\n?/g, '\n') });
  }, [loaded]);
  return current;
}

export function ConfigurationScreen({ status }: { readonly status: StatusView }) {
  const t = texts().configuration;
  const { version, author } = status.configuration;
  const current = useCurrent(version);
  const { place, editor } = useEditor(current);
  const draft = ownDraft();
  const plan = usePlan(mayConfigure() ? draft?.text : undefined, status);
  useEffect(() => {
    editor.current?.mark(plan === null || plan instanceof ApiError ? [] : plan.check.problems);
  }, [plan, current]);
  const [replacement, setReplacement] = useState<string | null>(null);
  const take = (document: string): void => {
    editor.current?.replace(document);
    place.current?.scrollIntoView({ block: 'center' });
  };
  return (
    <>
      <header class="screen-head">
        <h1>{t.title}</h1>
        <p class="muted">{t.current(version, author)}</p>
      </header>
      {mayConfigure() ? <EntryLists version={version} /> : null}
      <div class="draft">
        <div>
          <div class="editor" ref={place} />
          <p class="hint">{t.keys}</p>
        </div>
        <Follows draft={draft} plan={plan} revert={() => editor.current?.replace(current?.document ?? '')} />
      </div>
      <Versions current={version} take={draft ? setReplacement : take} />
      {replacement === null ? null : (
        <TaskDialog
          task={{ title: t.replaceTitle, detail: t.replaceDetail, verb: t.take, run: async () => take(replacement) }}
          onClose={() => setReplacement(null)}
        />
      )}
    </>
  );
}

/** Folded lists of all resources, fence devices and constraints. Each entry opens its form. */
function EntryLists({ version }: { readonly version: number }) {
  const t = formTexts();
  const entries = useLoaded(to('GET configuration/entries'), version);
  return (
    <div class="entry-lists">
      {(['resource', 'fence-device', 'constraint'] as const).map((noun) => (
        <div key={noun}>
          <FormButton subject={{ noun }} words={t.adding[noun]} />
          <details>
            <summary>{t.lists[noun]}</summary>
            <div class="matches">
              {entries === null || entries instanceof ApiError ? (
                <Pending error={entries} />
              ) : (
                { resource: entries.resources, 'fence-device': entries.fenceDevices, constraint: entries.constraints }[
                  noun
                ]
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
