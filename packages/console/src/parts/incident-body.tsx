/** The content of an opened incident card: the timeline, the steps, and on request every event. */

import { to } from '@nyx/api/requests';
import type { Incident, IncidentDetail, IncidentStep } from '@nyx/contract';
import { withoutCommandMarks } from '@nyx/foundation/commands';
import { useState } from 'preact/hooks';
import { liveStatus, nodeMs } from '../live.ts';
import { timelineOf } from '../model/timeline.ts';
import { historyTexts } from '../texts/history.ts';
import { texts } from '../texts/index.ts';
import { secondsOf } from '../texts/times.ts';
import { outcomeText, StepText, TONE_OF_LEVEL } from './incident-text.tsx';
import { useLatest } from './latest.ts';
import { phaseLabel, Timeline } from './timeline.tsx';

const inSeconds = (ms: number): string => `${Number((ms / 1000).toFixed(3))} ${texts().units.s}`;

function durationIn({ outage, recoveredAt, cause }: IncidentDetail): string | null {
  const t = historyTexts().report;
  if (!outage) return recoveredAt && inSeconds(Math.max(0, Date.parse(recoveredAt) - Date.parse(cause.at)));
  return outage.downtimeMs === null
    ? null
    : t[outage.estimated ? 'estimated' : 'measured'](inSeconds(outage.downtimeMs));
}

/** Returns a plain-text report: the facts and the phases, followed by every event. */
function reportOf(detail: IncidentDetail): string {
  const t = historyTexts().report;
  const { cause, outage, recoveredAt, phases, events } = detail;
  const facts = [
    [t.cluster, liveStatus.peek()?.cluster],
    [t.cause, cause.message],
    [t.outcome, outcomeText(detail)],
    [t.services, outage?.services.join(', ')],
    [t.start, outage?.startedAt ?? cause.at],
    [t.end, outage ? outage.endedAt : recoveredAt],
    [t.duration, durationIn(detail)],
  ];
  return [
    ...facts.flatMap(([label, value]) => (value ? `${label}: ${value}` : [])),
    ...timelineOf(phases, nodeMs.peek()).lanes.map(
      ({ phase, totalMs }) => `  ${phaseLabel(phase)}: ${inSeconds(totalMs)}`,
    ),
    '',
    ...events.map(({ at, message }) => `${at}  ${message}`),
  ].join('\n');
}

export function IncidentBody({ incident }: { readonly incident: Incident }) {
  const t = historyTexts();
  const [isWhole, setWhole] = useState(false);
  const [isCopied, setCopied] = useState(false);
  const detail = useLatest(to('GET incidents/{id}', { path: { id: incident.id } }), undefined, incident.eventCount);
  if (detail === null) return <p class="muted">{texts().page.loading}</p>;
  const { steps, events, phases } = detail;
  const levels = new Map(steps.map(({ message, level }) => [message, level]));
  const shown: readonly IncidentStep[] = isWhole
    ? events.map((event) => ({ ...event, lastAt: event.at, count: 1, level: levels.get(event.message) ?? 'info' }))
    : steps;
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(withoutCommandMarks(reportOf(detail)));
    setCopied(true);
  };
  return (
    <>
      {phases.length > 0 ? <Timeline phases={phases} /> : null}
      <ol class="steps">
        {shown.map((step, index) => {
          const date = new Date(step.at);
          const isNewDay = date.toDateString() !== new Date(shown[index - 1]?.at ?? step.at).toDateString();
          return (
            <li key={step.seq} data-tone={TONE_OF_LEVEL[step.level]}>
              <time dateTime={step.at} title={step.at}>
                {isNewDay ? texts().date(null, date.getMonth() + 1, date.getDate()) : ''} {secondsOf(step.at)}
              </time>
              <span>
                <StepText step={step} />
              </span>
            </li>
          );
        })}
      </ol>
      <footer>
        {steps.length < events.length ? (
          <button type="button" class="quiet" aria-pressed={isWhole} onClick={() => setWhole(!isWhole)}>
            {t.allEvents(events.length)}
          </button>
        ) : null}
        <button type="button" class="quiet" onClick={copy}>
          {isCopied ? t.copied : t.copy}
        </button>
      </footer>
    </>
  );
}
