/**
 * The Configuration screen: an editor that shows a draft's validation errors, its diff against the current
 * configuration, and the actions that it would cause. Nothing changes until the draft is applied.
 */
import type { CurrentConfiguration } from '@nyx/api/client';
import type { ConfigurationPlan, EditableEntries, StatusView } from '@nyx/contract';
import { signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { type AppliedChange, ApplyForm, ChangeResult, Pending, PlanView, useLoaded } from '../forms/review.tsx';
import { Versions } from '../forms/versions.tsx';
import { FormButton, mayConfigure } from '../parts/edit-buttons.tsx';
import { type Editor, openEditor } from '../parts/editor.ts';
import { untilAnswered } from '../parts/queries.ts';
import { ApiError, post, session } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { texts } from '../texts/index.ts';

/** The delay between the last keystroke and the validation of the draft. */
const PAUSE_MS = 500;
const ORIGIN = '@console';

interface Draft {
  readonly text: string;
  /** The configuration version that the draft is based on. */
  readonly base: number;
  /** The user who is editing the draft. */
  readonly by: string | undefined;
}

/**
 * The configuration draft that has not been applied yet. It is kept when the user switches screens or has to sign in
 * again.
 */
const kept = signal<Draft | null>(null);
const ownDraft = (): Draft | null => (kept.value?.by === session.value?.name ? kept.value : null);

function keep(text: string, { document, version }: CurrentConfiguration): void {
  kept.value = text === document ? null : { text, base: ownDraft()?.base ?? version, by: session.value?.name };
}

addEventListener('beforeunload', (event) => {
  if (ownDraft() !== null) event.preventDefault();
});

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
      const ask = () => post<ConfigurationPlan>('configuration/plan', { document: draft, origin: ORIGIN }, own.signal);
      untilAnswered(ask, own.signal).then(setPlan, () => {});
    }, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      own.abort();
    };
  }, [draft, configuration.version, lastEvent]);
  return plan;
}

interface FollowsProperties {
  readonly draft: Draft | null;
  /** The current configuration version. */
  readonly version: number | undefined;
  readonly plan: ConfigurationPlan | ApiError | null;
  readonly revert: () => void;
}

/** Shows the actions that the draft would cause, and the buttons to apply or discard it. */
function Follows({ draft, version, plan, revert }: FollowsProperties) {
  const t = texts().configuration;
  const [result, setResult] = useState<AppliedChange | null>(null);
  useEffect(() => {
    if (draft !== null) setResult(null);
  }, [draft?.text]);
  const ready = plan instanceof ApiError ? null : plan;
  const preview = plan === null || plan instanceof ApiError ? <Pending error={plan} /> : <PlanView plan={plan} />;
  return (
    <section class="follows" aria-live="polite">
      <h2>{formTexts().draft}</h2>
      {result ? <ChangeResult result={result} /> : null}
      {draft ? null : <p class="muted">{t.noChange}</p>}
      {draft && version !== undefined && draft.base !== version ? (
        <p class="refusal">{t.overtaken(draft.base)}</p>
      ) : null}
      {draft && mayConfigure() ? preview : null}
      {mayConfigure() ? (
        <ApplyForm
          change={draft && ready?.consequences ? { document: draft.text, origin: ORIGIN, base: ready.version } : null}
          command="nyxctl config edit"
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
    const text = ownDraft()?.text ?? current.document;
    keep(text, current);
    if (editor.current) editor.current.rebase(current.document, text);
    else
      editor.current = openEditor(place.current, current.document, text, (typed) =>
        keep(typed, shown.current ?? current),
      );
  }, [current]);
  useEffect(() => () => editor.current?.close(), []);
  return { place, editor };
}

/** Returns the current configuration, with the line endings of the editor. */
function useCurrent(version: number): CurrentConfiguration | null {
  const [current, setCurrent] = useState<CurrentConfiguration | null>(null);
  const loaded = useLoaded<CurrentConfiguration>('configuration', version);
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
        <Follows
          draft={draft}
          version={current?.version}
          plan={plan}
          revert={() => editor.current?.replace(current?.document ?? '')}
        />
      </div>
      <Versions
        current={version}
        take={(document) => {
          editor.current?.replace(document);
          place.current?.scrollIntoView({ block: 'center' });
        }}
      />
    </>
  );
}

/** Folded lists of all resources, fence devices and constraints. Each entry opens its form. */
function EntryLists({ version }: { readonly version: number }) {
  const t = formTexts();
  const entries = useLoaded<EditableEntries>('configuration/entries', version);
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
