/** The card of one incident: its cause and outcome, and when opened its timeline and events. */

import { type InputsOf, to } from '@nyx/api/requests';
import type { Incident } from '@nyx/contract';
import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { historyVersion, minuteMs } from '../live.ts';
import { texts } from '../texts/index.ts';
import { moment } from '../texts/times.ts';
import { outcomeText, StepText, TONE_OF_LEVEL } from './incident-text.tsx';
import { useLatest } from './latest.ts';
import { loadPart } from './lazy-screen.tsx';

/** Returns the matching incidents and keeps them current; `null` while they load. */
export const useIncidents = (query: NonNullable<InputsOf<'GET incidents'>['query']>): readonly Incident[] | null =>
  useLatest(to('GET incidents', { query }), undefined, historyVersion.value)?.incidents ?? null;

export function IncidentCard({ incident, isOpen = false }: { readonly incident: Incident; readonly isOpen?: boolean }) {
  const [isExpanded, setExpanded] = useState(isOpen);
  const [Body, setBody] = useState<ComponentType<{ readonly incident: Incident }> | null>(null);
  useEffect(() => {
    if (isExpanded)
      void loadPart('incident-body', () => import('./incident-body.tsx')).then(({ IncidentBody }) =>
        setBody(() => IncidentBody),
      );
  }, [isExpanded]);
  const { cause, error, level, outage, ongoing } = incident;
  const startedAt = outage?.startedAt ?? cause.at;
  const services = outage?.services ?? [];
  return (
    <details
      class="incident"
      data-tone={TONE_OF_LEVEL[level]}
      open={isExpanded}
      onToggle={({ currentTarget }) => setExpanded(currentTarget.open)}
    >
      <summary>
        <span class="title">
          <StepText step={cause} />
        </span>
        <span class="away" data-tone={outage || ongoing ? undefined : 'none'}>
          {outcomeText(incident)}
        </span>
        <time dateTime={startedAt}>{moment(startedAt, minuteMs.value)}</time>
        {outage ? <span class="note">{texts().incident.affected(services)}</span> : null}
        {error && cause.level !== 'error' && !isExpanded ? (
          <span class="note">
            <StepText step={error} />
          </span>
        ) : null}
      </summary>
      {isExpanded && Body ? <Body incident={incident} /> : null}
    </details>
  );
}
