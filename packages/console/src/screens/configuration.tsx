/**
 * The Configuration screen: an editor that shows a draft's validation errors, its diff against the current
 * configuration, and the actions that it would cause. Nothing changes until the draft is applied.
 */
import type { CurrentConfiguration } from '@nyx/api/client';
import type { ConfigurationPlan, ConfigurationRevision, RevisionWithDocument, StatusView } from '@nyx/crm/contract';
import { signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { Card, CardRow } from '../parts/card.tsx';
import { type Editor, openEditor } from '../parts/editor.ts';
import { ApiError, get, post, send, session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { moment } from '../texts/times.ts';

/** The delay between the last keystroke and the validation of the draft. */
const PAUSE_MS = 500;
const ORIGIN = 'the console';
const isAdministrator = (): boolean => session.value?.role === 'administrator';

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

function Consequences({ plan }: { readonly plan: ConfigurationPlan }) {
  const t = texts().configuration;
  const { check, refusal, consequences } = plan;
  const errors = check.problems.filter(({ severity }) => severity === 'error');
  if (errors.length > 0) {
    return (
      <ul>
        {check.problems.map(({ line, column, message, remedy }) => (
          <li key={`${line}:${column} ${message}`} data-tone="bad">
            {line}: {message} <span class="muted">{remedy}</span>
          </li>
        ))}
      </ul>
    );
  }
  if (refusal) {
    return (
      <p class="refusal">
        {refusal.message} {refusal.remedy}
      </p>
    );
  }
  const { changes = [], blocked = [] } = consequences ?? {};
  return changes.length + blocked.length === 0 ? (
    <p>{t.nothing}</p>
  ) : (
    <ul>
      {changes.map(({ sentence, interrupts }) => (
        <li key={sentence} data-tone={interrupts ? 'warn' : undefined}>
          {sentence}
          {interrupts ? <b> ({t.interrupts})</b> : null}
        </li>
      ))}
      {blocked.map(({ resource, sentence }) => (
        <li key={resource} data-tone="bad">
          {texts().ask.stays(resource, sentence)}
        </li>
      ))}
    </ul>
  );
}

function Versions({ current, take }: { readonly current: number; readonly take: (document: string) => void }) {
  const t = texts().configuration;
  const [editions, setEditions] = useState<readonly ConfigurationRevision[]>();
  useEffect(() => {
    get<readonly ConfigurationRevision[]>('configuration/versions').then(setEditions, () => {});
  }, [current]);
  return (
    <Card title={t.versions} command="nyxctl config history" empty="">
      {editions?.map(({ version, by, at, reason }) => (
        <CardRow
          key={version}
          name={t.versionLine(version)}
          detail={[moment(at, minuteMs.value), by, reason].filter((part) => part !== '').join(' · ')}
        >
          <button
            type="button"
            onClick={async () => take((await get<RevisionWithDocument>(`configuration/versions/${version}`)).document)}
          >
            {t.take}
          </button>
        </CardRow>
      ))}
    </Card>
  );
}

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
      post<ConfigurationPlan>('configuration/plan', { document: draft, origin: ORIGIN }, own.signal).then(
        setPlan,
        (error) => {
          if (error instanceof ApiError) setPlan(error);
        },
      );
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
  const [refused, setRefused] = useState<ApiError | null>(null);
  useEffect(() => setRefused(null), [draft?.text, version]);
  const isChanged = draft !== null;
  const usable = plan !== null && !(plan instanceof ApiError) && plan.check.valid && !plan.refusal ? plan : null;
  const apply = async (): Promise<void> => {
    if (!usable || !draft) return;
    await send('PUT', 'configuration', { document: draft.text, origin: ORIGIN, base: usable.version }).catch(
      (error) => {
        if (error instanceof ApiError) setRefused(error);
      },
    );
  };
  const said = refused ?? (plan instanceof ApiError ? plan : null);
  return (
    <section class="follows" aria-live="polite">
      <h2>{t.consequences}</h2>
      {isChanged ? null : <p class="muted">{t.noChange}</p>}
      {isChanged && version !== undefined && draft.base !== version ? (
        <p class="refusal">{t.overtaken(draft.base)}</p>
      ) : null}
      {isChanged && plan === null && isAdministrator() ? <p class="muted">{texts().page.loading}</p> : null}
      {said === null ? null : (
        <p class="refusal">
          {said.message} {said.remedy}
        </p>
      )}
      {plan === null || plan instanceof ApiError ? null : <Consequences plan={plan} />}
      {!isAdministrator() ? (
        <p class="muted">{t.readOnly}</p>
      ) : (
        <div class="acts">
          <button type="button" class="main" disabled={!isChanged || !usable} onClick={apply}>
            {t.apply}
          </button>
          {isChanged ? (
            <button type="button" class="quiet" onClick={revert}>
              {t.revert}
            </button>
          ) : null}
        </div>
      )}
      <p class="command">
        {texts().ask.same}
        <code>nyxctl edit</code>
      </p>
    </section>
  );
}

export function ConfigurationScreen({ status }: { readonly status: StatusView }) {
  const t = texts().configuration;
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | null>(null);
  const [current, setCurrent] = useState<CurrentConfiguration | null>(null);
  const draft = ownDraft();
  const { version, author } = status.configuration;
  const plan = usePlan(isAdministrator() ? draft?.text : undefined, status);
  useEffect(() => {
    get<CurrentConfiguration>('configuration').then(setCurrent, () => {});
  }, [version]);
  useEffect(() => {
    if (!current || !place.current) return;
    // If another user applies a new version, keep the draft and diff it against that version.
    const text = ownDraft()?.text ?? current.document;
    const own = openEditor(place.current, current.document, text, (written) => keep(written, current));
    editor.current = own;
    return () => own.close();
  }, [current]);
  useEffect(() => {
    editor.current?.mark(plan === null || plan instanceof ApiError ? [] : plan.check.problems);
  }, [plan, current]);
  return (
    <>
      <header class="screen-head">
        <h1>{t.title}</h1>
        <p class="muted">{t.current(version, author)}</p>
      </header>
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
      <Versions current={version} take={(document) => editor.current?.replace(document)} />
    </>
  );
}
