/** The Health screen's cards for fence devices, the witness, alert recipients and host checks. */

import { type ApiRequest, to } from '@nyx/api/requests';
import type { StatusView, TestReport, WitnessStatus } from '@nyx/contract';
import { useState } from 'preact/hooks';
import { witnessTone } from '../model/witness.ts';
import { ask, session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { duration } from '../texts/times.ts';
import { Card, CardRow } from './card.tsx';
import { useLatest } from './latest.ts';

/** Returns a button that sends the request, together with the response or the error message. */
function useTrial<Answer>(request: ApiRequest<Answer>, words: string, isMain = false) {
  const [isRunning, setRunning] = useState(false);
  const [outcome, setOutcome] = useState<{ readonly answer?: Answer; readonly refusal?: string }>({});
  const run = async (): Promise<void> => {
    if (isRunning) return;
    setRunning(true);
    setOutcome({});
    await ask(request).then(
      (answer) => setOutcome({ answer }),
      (error: Error) => setOutcome({ refusal: error.message }),
    );
    setRunning(false);
  };
  // Use `aria-disabled`, because a `disabled` button would lose the keyboard focus.
  const button = (
    <button type="button" class={isMain ? 'main' : undefined} aria-disabled={isRunning} onClick={run}>
      {isRunning ? texts().health.testing : words}
    </button>
  );
  const refusal = outcome.refusal === undefined ? null : <p data-tone="bad">{outcome.refusal}</p>;
  return { button: session.value?.role === 'administrator' ? button : null, refusal, answer: outcome.answer };
}

/** A button that runs a test, followed by its result. */
export function TestNow({
  request,
  words,
  isMain,
}: {
  readonly request: ApiRequest<TestReport>;
  readonly words: string;
  readonly isMain?: boolean;
}) {
  const { button, refusal, answer } = useTrial(request, words, isMain);
  return (
    <>
      {button}
      <div class="outcome" role="status">
        {refusal}
        {answer?.attempts.map(({ works, message }) => (
          <p key={message} data-tone={works ? 'good' : 'bad'}>
            {message}
          </p>
        ))}
      </div>
    </>
  );
}

const TONE_OF_DEVICE = { working: 'good', failing: 'bad', unknown: 'warn' } as const;

export function DeviceCard({ status }: { readonly status: StatusView }) {
  const t = texts().health;
  return (
    <Card title={t.fencing} command="nyxctl fence-device test" empty={t.noDevices}>
      {status.fencing.devices.map(({ id, agent, targets, state, lastOffMs }) => (
        <CardRow
          key={id}
          name={id}
          detail={[t.targets(targets), agent, ...(lastOffMs === null ? [] : [t.lastOff(duration(lastOffMs))])].join(
            ' · ',
          )}
        >
          <span data-tone={TONE_OF_DEVICE[state]}>{t.deviceStates[state]}</span>
          <TestNow request={to('POST fence-devices/{id}/test', { path: { id } })} words={t.testNow} />
        </CardRow>
      ))}
    </Card>
  );
}

export function WitnessCard({ witness }: { readonly witness: WitnessStatus }) {
  const { health: t, node: nodeTexts } = texts();
  const { url, state, reason, castingVote, nodes } = witness;
  const store = (
    <CardRow key={url} name={url} detail={reason}>
      <span data-tone={witnessTone(witness)}>{t.witnessStates[state]}</span>
    </CardRow>
  );
  const rows = nodes.map(({ name, problem, watchdog, takeoverMs }) => (
    <CardRow
      key={name}
      name={name}
      detail={[name === castingVote && t.castingVote, problem, watchdog?.driver, watchdog?.error]
        .filter(Boolean)
        .join(' · ')}
    >
      {watchdog && (
        <span data-tone={takeoverMs === null ? 'warn' : 'good'}>
          {takeoverMs === null ? nodeTexts.watchdogIdle : nodeTexts.watchdog(duration(takeoverMs))}
        </span>
      )}
    </CardRow>
  ));
  return (
    <Card title={t.witness} command="nyxctl witness status" empty="">
      {[store, ...rows]}
    </Card>
  );
}

export function AlertCard() {
  const t = texts().health;
  return (
    <Card title={t.alerts} command="nyxctl alert test" empty={t.noAlerts}>
      {useLatest(to('GET alerts'))?.alerts.map(({ id, to: recipient, events }) => (
        <CardRow key={id} name={id} detail={`${recipient} · ${events.join(', ')}`}>
          <TestNow request={to('POST alerts/{id}/test', { path: { id } })} words={t.sendTest} />
        </CardRow>
      ))}
    </Card>
  );
}

const TONE_OF_FINDING = { fault: 'bad', warning: 'warn', hint: 'none' } as const;

export function HostCard() {
  const t = texts().health;
  const { button, refusal, answer } = useTrial(to('POST doctor'), t.examine);
  const row = (
    <CardRow name={t.everyHost} detail={t.examined}>
      {button}
      <div class="outcome" role="status">
        {refusal}
        {answer?.findings.length === 0 ? <p data-tone="good">{t.sound}</p> : null}
        {answer?.findings.map(({ message, remedy, severity, commands }) => (
          <div key={message} data-tone={TONE_OF_FINDING[severity]}>
            <p>{message}</p>
            <p class="muted">{remedy}</p>
            {commands.map(({ node, command }) => (
              <p key={`${node} ${command}`} class="muted">
                {node}: <code>{command}</code>
              </p>
            ))}
          </div>
        ))}
      </div>
    </CardRow>
  );
  return (
    <Card title={t.hosts} command="nyxctl doctor" empty="">
      {[row]}
    </Card>
  );
}
