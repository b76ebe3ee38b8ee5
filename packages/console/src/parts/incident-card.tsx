/** The card of one incident: its root cause, downtime and timeline, and on request all its events. */
import type { JournalEntry } from '@nyx/crm/contract';
import { useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { type Incident, isRoutine } from '../model/incidents.ts';
import { downtimeText, reportOf, since } from '../texts/incidents.ts';
import { texts } from '../texts/index.ts';
import { duration, moment, secondsOf } from '../texts/times.ts';
import { Timeline } from './timeline.tsx';

const TONES: Partial<Record<JournalEntry['kind'], string>> = {
  'node-lost': 'bad',
  failure: 'bad',
  'operation-failed': 'bad',
  'fencing-failed': 'bad',
  'service-down': 'bad',
  'multiply-active': 'bad',
  'launch-failed': 'bad',
  divergence: 'bad',
  'link-down': 'warn',
  'redundancy-lost': 'warn',
  'node-left': 'warn',
  network: 'warn',
  'service-back': 'good',
  'node-joined': 'good',
  'link-up': 'good',
  failover: 'good',
  'redundancy-back': 'good',
  'witness-lost': 'warn',
  'witness-back': 'good',
};

export function IncidentCard({ incident, isOpen = false }: { readonly incident: Incident; readonly isOpen?: boolean }) {
  const t = texts().incident;
  const [isWhole, setWhole] = useState(false);
  const [isCopied, setCopied] = useState(false);
  const { first, entries, isOutage, parts } = incident;
  const last = entries.at(-1) ?? first;
  const following = entries.slice(1);
  const shown = isWhole ? following : following.filter((entry) => !isRoutine(entry));
  const copy = async (): Promise<void> => {
    await navigator.clipboard.writeText(reportOf(incident));
    setCopied(true);
  };
  return (
    <details class="incident" data-tone={TONES[first.kind] ?? 'none'} open={isOpen}>
      <summary>
        <span class="title">{first.message}</span>
        {isOutage ? <span class="away">{downtimeText(incident)}</span> : null}
        <time dateTime={first.at}>{moment(first.at, minuteMs.value)}</time>
      </summary>
      <Timeline parts={parts} />
      <ol class="steps">
        {shown.map((entry) => (
          <li key={entry.seq} data-tone={TONES[entry.kind] ?? 'none'}>
            <time dateTime={entry.at} title={secondsOf(entry.at)}>
              {since(entry, first)}
            </time>
            <span>{entry.message}</span>
          </li>
        ))}
      </ol>
      <footer>
        <span class="muted">{t.steps(entries.length, duration(Date.parse(last.at) - Date.parse(first.at)))}</span>
        {shown.length < following.length ? (
          <button type="button" class="quiet" onClick={() => setWhole(true)}>
            {t.allSteps}
          </button>
        ) : null}
        <button type="button" class="quiet" onClick={copy}>
          {isCopied ? t.copied : t.copy}
        </button>
      </footer>
    </details>
  );
}
