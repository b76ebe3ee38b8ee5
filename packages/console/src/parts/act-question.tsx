/**
 * The confirmation dialog for an action, with a preview of its effects or the reason why it would be refused. The most
 * disruptive actions require typing the target's name. Cancel has the initial keyboard focus.
 */

import { to, withQuery } from '@nyx/api/requests';
import type { CommandRefusals, PlannedCommand } from '@nyx/contract';
import { useState } from 'preact/hooks';
import { liveStatus, silentS } from '../live.ts';
import { type Act, withReason } from '../model/acts.ts';
import { ApiError, ask } from '../session.ts';
import { texts } from '../texts/index.ts';
import { Modal } from './modal.tsx';
import { NameConfirmation } from './name-confirmation.tsx';
import { AddressWarning, FencingWarning } from './own-address.tsx';
import { PlanEffects } from './plan-effects.tsx';
import { checkCommand, useQuery, useRemovalSignal } from './queries.ts';

const FENCING_POLL_MS = 1000;

/** An operator can confirm without the preview, so the stop of a whole service warns of its addresses at once. */
function WithoutPreview({ act, error }: { readonly act: Act; readonly error?: ApiError | null }) {
  const stopped = liveStatus.value?.services.find(({ id }) => act.name === 'stop' && id === act.target);
  return (
    <>
      <AddressWarning removed={stopped?.addresses ?? []} />
      <p class="muted">{error?.message ?? texts().page.loading}</p>
    </>
  );
}

function Consequences({ act, planned }: { readonly act: Act; readonly planned: PlannedCommand }) {
  const plan = useQuery(act.command, (signal) => ask(to('POST plan', { body: planned }), signal));
  if (plan === null || plan instanceof ApiError) return <WithoutPreview act={act} error={plan} />;
  return <PlanEffects {...plan} />;
}

interface Checked {
  readonly act: Act;
  readonly refusal: CommandRefusals[number];
  /** The objection to the original action, if `act` is its forced form. */
  readonly warning?: string;
}

/** The refusals that the forced form of an action overrides. */
const OBJECTIONS = ['NYX_CLUSTER_SERVICE_STOPS', 'NYX_CLUSTER_STALE_REPLICA'];

async function check(act: Act): Promise<Checked> {
  const refusal = await checkCommand(act.planned);
  if (!refusal || !OBJECTIONS.includes(refusal.code) || !act.forced) return { act, refusal };
  return { ...(await check(act.forced)), warning: refusal.message };
}

/**
 * Waits for the first result of a fencing after the event `after`, and rejects if that is a failure. The API would wait
 * through all further attempts.
 */
async function awaitFencing(node: string, after: number, signal: AbortSignal): Promise<void> {
  // The fenced node may be the one that serves this page.
  while (silentS.peek() === 0) {
    const request = to('GET events', { query: { after, node, format: 'json' } });
    const { events } = await ask(request, signal).catch(() => ({ events: [] }));
    const own = events.filter((event) => event.node === node);
    const isFenced = liveStatus.peek()?.nodes.some(({ name, state }) => name === node && state === 'fenced');
    if (isFenced || own.some(({ kind }) => kind === 'fencing-succeeded')) return;
    const failure = own.find(({ kind }) => kind === 'fencing-failed');
    if (failure) throw new ApiError(200, failure.message, texts().ask.notFenced(node));
    await new Promise((resolve) => setTimeout(resolve, FENCING_POLL_MS));
    signal.throwIfAborted();
  }
}

/** A failed power-on or fencing changes nothing on the Cluster screen, so their dialogs wait for the result. */
async function submit({ name, target, request }: Act, reason: string, signal: AbortSignal): Promise<void> {
  const wait = name === 'power-on' ? 'settled' : undefined;
  const after = liveStatus.peek()?.lastEvent ?? 0;
  const { outcome } = await ask(withQuery(request, { wait, reason: reason || undefined }));
  if (outcome?.errors.length) throw new ApiError(200, outcome.errors.map(({ message }) => message).join(' '));
  if (name === 'fence') await awaitFencing(target, after, signal);
}

function Form({
  act,
  refusal,
  warning,
  isChecked,
  close,
  onDone,
}: Checked & { readonly isChecked: boolean; readonly close: () => void; readonly onDone: () => void }) {
  const t = texts();
  const [typed, setTyped] = useState('');
  const [reason, setReason] = useState('');
  const [state, setState] = useState<'asked' | 'working' | ApiError>('asked');
  const removal = useRemovalSignal();
  // An action for the whole cluster has no target to type.
  const word = act.target || act.name;
  const isComplete = (act.weight !== 'grave' || typed === word) && (act.name !== 'acknowledge' || reason.trim() !== '');
  const mayGo = isComplete && refusal === null && state !== 'working';
  // A running or failed power-on is itself a reason to refuse the next one.
  const error = state === 'asked' ? refusal : state instanceof ApiError && state;
  // The dry run cannot know what a host will run once it has booted.
  const planned = act.name === 'power-on' || refusal ? null : act.planned;
  const carryOut = (event: Event): void => {
    event.preventDefault();
    if (!mayGo) return;
    setState('working');
    submit(act, reason.trim(), removal).then(close).then(onDone, setState);
  };
  return (
    <form onSubmit={carryOut}>
      <p>{t.ask.detail(act)}</p>
      {warning && <p class="refusal">{warning}</p>}
      {act.name === 'fence' && <FencingWarning node={act.target} />}
      {isChecked ? planned && <Consequences act={act} planned={planned} /> : <WithoutPreview act={act} />}
      {act.weight === 'grave' ? <NameConfirmation name={word} typed={typed} onInput={setTyped} /> : null}
      <label>
        {act.name === 'acknowledge' ? t.ask.requiredReason : t.ask.reason}
        <input value={reason} maxLength={1000} onInput={({ currentTarget }) => setReason(currentTarget.value)} />
      </label>
      {error && (
        <div role="alert" class="refusal">
          <p>{error.message}</p>
          <p>{error.remedy}</p>
        </div>
      )}
      {state === 'working' && act.name === 'fence' && <p role="status">{t.ask.fencing(act.target)}</p>}
      <footer>
        <button type="button" class="quiet" autofocus onClick={close}>
          {act.name === 'fence' && state !== 'asked' ? t.page.close : t.page.cancel}
        </button>
        <button type="submit" class="main" disabled={!mayGo}>
          {t.actWords(act)}
        </button>
      </footer>
      <p class="command">
        {t.ask.same}
        <code>{withReason(act.command, reason)}</code>
      </p>
    </form>
  );
}

interface QuestionProperties {
  readonly act: Act;
  readonly onClose: () => void;
  /** Called when the cluster has accepted the action. */
  readonly onDone: () => void;
}

export function ActQuestion({ act, onClose, onDone }: QuestionProperties) {
  const answer = useQuery(act.command, () => check(act));
  // A slow or failed check must not keep the operator from acting. The manager checks the real command anyway.
  const checked = answer === null || answer instanceof ApiError ? { act, refusal: null } : answer;
  return (
    <Modal title={texts().ask.title(act)} weight={checked.act.weight} onClose={onClose}>
      {(close) => <Form {...checked} isChecked={answer !== null} close={close} onDone={onDone} />}
    </Modal>
  );
}
