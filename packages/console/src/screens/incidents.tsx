/** The Incidents screen: the event log grouped by root cause, newest first. */
import { useEffect, useState } from 'preact/hooks';
import { fetchOlder, hasOlder, journal } from '../live.ts';
import { incidentsOf } from '../model/incidents.ts';
import { IncidentCard } from '../parts/incident-card.tsx';
import { texts } from '../texts/index.ts';

const AT_ONCE = 60;

export function IncidentsScreen() {
  const t = texts();
  const [wanted, setWanted] = useState('');
  const [isOutagesOnly, setOutagesOnly] = useState(false);
  const [count, setCount] = useState(AT_ONCE);
  // Load all older events, so that the search covers the whole history.
  useEffect(() => {
    if (hasOlder.value) fetchOlder().catch(() => {});
  }, [hasOlder.value]);
  const word = wanted.trim().toLowerCase();
  const incidents = incidentsOf(journal.value)
    .filter(({ isOutage }) => !isOutagesOnly || isOutage)
    .filter(({ entries }) => word === '' || entries.some(({ message }) => message.toLowerCase().includes(word)));
  // Expand the latest outage by default, because most visitors are looking for it.
  const outage = word === '' ? incidents.find(({ isOutage }) => isOutage) : undefined;
  return (
    <>
      <header class="screen-head">
        <h1>{t.screens.incidents}</h1>
        <button type="button" aria-pressed={isOutagesOnly} onClick={() => setOutagesOnly(!isOutagesOnly)}>
          {t.incident.outagesOnly}
        </button>
        <input
          type="search"
          id="find"
          aria-label={t.incident.filter}
          placeholder={t.incident.filter}
          value={wanted}
          onInput={({ currentTarget }) => setWanted(currentTarget.value)}
        />
      </header>
      {incidents.length === 0 ? (
        <p class="muted">{journal.value.length === 0 ? t.incident.empty : t.incident.none}</p>
      ) : null}
      <div class="incidents">
        {incidents.slice(0, count).map((incident) => (
          <IncidentCard key={incident.first.seq} incident={incident} isOpen={incident === outage} />
        ))}
      </div>
      {hasOlder.value || incidents.length > count ? (
        <button
          type="button"
          class="quiet"
          onClick={() => {
            if (incidents.length > count) setCount(count + AT_ONCE);
            else void fetchOlder();
          }}
        >
          {t.incident.older}
        </button>
      ) : null}
    </>
  );
}
