/** The wording and colors that an incident's card and its content share. */
import type { Incident, IncidentStep } from '@nyx/contract';
import { minuteMs } from '../live.ts';
import { texts } from '../texts/index.ts';
import { duration, moment } from '../texts/times.ts';

export const TONE_OF_LEVEL = { info: 'none', warning: 'warn', error: 'bad' } as const;

/** Returns the downtime of an outage, or else whether and when the fault ended. */
export function outcomeText({ outage, ongoing, recoveredAt, cause, level }: Incident): string {
  const t = texts().incident;
  if (outage?.endedAt === null) return outage.certain ? t.stillDown : t.mayBeDown;
  if (outage && !outage.certain)
    return t.possibleOutage(outage.downtimeMs === null ? null : duration(outage.downtimeMs));
  if (outage) return outage.downtimeMs === null ? t.awayUnknown : t.away(duration(outage.downtimeMs), outage.estimated);
  if (ongoing) return t.ongoing;
  if (recoveredAt === null || level === 'info') return '';
  return t.recovered(duration(Math.max(0, Date.parse(recoveredAt) - Date.parse(cause.at))));
}

export const StepText = ({ step: { message, count, lastAt } }: { readonly step: IncidentStep }) => (
  <>
    {message}{' '}
    {count > 1 ? <small class="repeats">{texts().incident.times(count, moment(lastAt, minuteMs.value))}</small> : null}
  </>
);
