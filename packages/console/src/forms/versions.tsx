/** The configuration history: who changed what and why, and the dialog that restores a version. */

import { to } from '@nyx/api/requests';
import type { ConfigurationPlan, ConfigurationRevision, EntryDifference } from '@nyx/contract';
import { useEffect, useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { Card } from '../parts/card.tsx';
import { mayConfigure } from '../parts/edit-buttons.tsx';
import { Modal } from '../parts/modal.tsx';
import { untilAnswered, useRemovalSignal } from '../parts/queries.ts';
import { ApiError, ask } from '../session.ts';
import { formTexts } from '../texts/forms.ts';
import { texts } from '../texts/index.ts';
import { moment } from '../texts/times.ts';
import {
  type AppliedChange,
  ApplyForm,
  asApiError,
  DialogResult,
  differenceText,
  ORIGIN,
  Pending,
  PlanView,
  useLoaded,
} from './review.tsx';

const PAGE_LENGTH = 8;
const DIFFERENCES_MAX = 6;

const documentAt = async (version: number): Promise<string> =>
  (await ask(to('GET configuration/versions/{version}', { path: { version } }))).document;

interface RestoreProperties {
  readonly version: number;
  readonly current: number;
  readonly close: () => void;
}

function Restore({ version, current, close }: RestoreProperties) {
  const [round, setRound] = useState(0);
  const [isRefused, setRefused] = useState(false);
  const [draft, setDraft] = useState<{ document: string; plan: ConfigurationPlan } | null>(null);
  const [error, setError] = useState<ApiError | null>(null);
  const [result, setResult] = useState<AppliedChange | null>(null);
  const removal = useRemovalSignal();
  useEffect(() => {
    const preview = async () => {
      const document = await documentAt(version);
      return {
        document,
        plan: await ask(to('POST configuration/plan', { body: { document, origin: ORIGIN } }), removal),
      };
    };
    untilAnswered(preview, removal)
      .then((answer) => (answer instanceof ApiError ? setError(answer) : setDraft(answer)))
      .catch((cause) => setError(asApiError(cause)));
  }, [round]);
  if (result) return <DialogResult result={result} close={close} />;
  const isOvertaken = isRefused && draft !== null && current > draft.plan.version;
  const change =
    draft?.plan.changed && !isOvertaken ? { document: draft.document, origin: ORIGIN, base: draft.plan.version } : null;
  const reload = (): void => {
    setDraft(null);
    setRefused(false);
    setRound(round + 1);
  };
  return (
    <>
      <p>{formTexts().restoreDetail}</p>
      {draft ? <PlanView plan={draft.plan} /> : <Pending error={error} />}
      {isOvertaken ? (
        <div class="merge">
          <VersionsSince since={draft.plan.version} current={current} />
        </div>
      ) : null}
      <ApplyForm
        key={round}
        change={change}
        command={`nyxctl config rollback ${version}`}
        words={formTexts().restore}
        onApplied={setResult}
        onRefused={() => setRefused(true)}
      >
        <button type="button" class="quiet" autofocus onClick={close}>
          {texts().page.cancel}
        </button>
        {isOvertaken ? (
          <button type="button" class="main" onClick={reload}>
            {formTexts().previewAgain}
          </button>
        ) : null}
      </ApplyForm>
    </>
  );
}

/** Loads what each version changed, one after the other, because a client may queue only a few queries. */
function useDifferences(versions: readonly number[]) {
  const [known, setKnown] = useState<Readonly<Record<number, readonly EntryDifference[] | ApiError>>>({});
  const next = versions.find((version) => !(version in known));
  const loaded = useLoaded(
    next === undefined ? null : to('GET configuration/versions/{version}/changes', { path: { version: next } }),
  );
  useEffect(() => {
    if (next !== undefined && loaded !== null)
      setKnown((old) => ({ ...old, [next]: loaded instanceof ApiError ? loaded : loaded.changes }));
  }, [loaded]);
  return known;
}

function summaryOf(differences: readonly EntryDifference[] | ApiError | undefined): readonly string[] {
  const t = formTexts();
  if (differences === undefined) return [];
  if (differences instanceof ApiError) return [differences.message];
  if (differences.length === 0) return [t.onlyLayout];
  const more = differences.length - DIFFERENCES_MAX;
  return [...differences.slice(0, DIFFERENCES_MAX).map(differenceText), ...(more > 0 ? [t.moreChanges(more)] : [])];
}

interface LineProperties {
  readonly revision: ConfigurationRevision;
  readonly differences: readonly EntryDifference[] | ApiError | undefined;
}

const VersionLine = ({ revision: { version, by, at, reason }, differences }: LineProperties) => (
  <p class="subject">
    <b>{[texts().configuration.versionLine(version), reason].filter(Boolean).join(' · ')}</b>
    <small>
      {moment(at, minuteMs.value)} · {by}
    </small>
    {summaryOf(differences).map((text) => (
      <small key={text}>{text}</small>
    ))}
  </p>
);

/** Lists who changed what in the file after version `since`. */
export function VersionsSince({ since, current }: { readonly since: number; readonly current: number }) {
  const loaded = useLoaded(to('GET configuration/versions'), current);
  const later =
    loaded === null || loaded instanceof ApiError ? [] : loaded.versions.filter(({ version }) => version > since);
  const differences = useDifferences(later.map(({ version }) => version));
  if (loaded === null || loaded instanceof ApiError) return <Pending error={loaded} />;
  return (
    <>
      {later.map((each) => (
        <VersionLine key={each.version} revision={each} differences={differences[each.version]} />
      ))}
    </>
  );
}

export function Versions({ current, take }: { readonly current: number; readonly take: (document: string) => void }) {
  const t = { ...texts().configuration, ...formTexts() };
  const loaded = useLoaded(to('GET configuration/versions'), current);
  const all = loaded === null || loaded instanceof ApiError ? [] : loaded.versions;
  const [length, setLength] = useState(PAGE_LENGTH);
  const [restored, setRestored] = useState<number | null>(null);
  const differences = useDifferences(all.slice(0, Math.min(length, all.length - 1)).map(({ version }) => version));
  const rows = all.slice(0, length).map((revision, index) => (
    <li key={revision.version} class="version">
      <VersionLine revision={revision} differences={differences[revision.version]} />
      <button type="button" class="quiet" onClick={() => documentAt(revision.version).then(take)}>
        {t.take}
      </button>
      {index > 0 && mayConfigure() ? (
        <button type="button" onClick={() => setRestored(revision.version)}>
          {t.restore}…
        </button>
      ) : null}
    </li>
  ));
  const older = (
    <li key="older">
      <button type="button" onClick={() => setLength(length + PAGE_LENGTH)}>
        {t.older}
      </button>
    </li>
  );
  return (
    <>
      <Card title={t.versions} command="nyxctl config history" empty={loaded instanceof ApiError ? loaded.message : ''}>
        {loaded === null ? undefined : [...rows, ...(all.length > length ? [older] : [])]}
      </Card>
      {restored === null ? null : (
        <Modal title={t.restoreTitle(restored)} onClose={() => setRestored(null)}>
          {(close) => <Restore version={restored} current={current} close={close} />}
        </Modal>
      )}
    </>
  );
}
