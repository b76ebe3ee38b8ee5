/** The History screen: the incidents, newest first, with a search and filters. */
import type { StatusView } from '@nyx/contract';
import { useEffect, useRef, useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { IncidentCard, useIncidents } from '../parts/incident-card.tsx';
import { filtersInUrl, keepFilters, place, wantsSearch } from '../place.ts';
import { historyTexts } from '../texts/history.ts';
import { texts } from '../texts/index.ts';

const AT_ONCE = 40;
const SEARCH_MAX = 256;
const TYPING_PAUSE_MS = 200;
const HOUR_MS = 3_600_000;

function SearchField({ initial, onSearch }: { readonly initial: string; readonly onSearch: (text: string) => void }) {
  const label = historyTexts().search;
  const field = useRef<HTMLInputElement>(null);
  const [text, setText] = useState(initial);
  useEffect(() => {
    const timer = setTimeout(() => onSearch(text), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  useEffect(() => {
    if (wantsSearch.value) field.current?.focus();
    wantsSearch.value = false;
  }, [wantsSearch.value]);
  return (
    <input
      ref={field}
      type="search"
      id="find"
      maxLength={SEARCH_MAX}
      aria-label={label}
      placeholder={label}
      value={text}
      onInput={({ currentTarget }) => setText(currentTarget.value)}
    />
  );
}

/** Returns the values and labels of each filter. The first value filters nothing. */
function filterOptions({ resources, nodes }: StatusView) {
  const t = historyTexts();
  const named = (names: readonly string[]) => [['', t.all], ...[...new Set(names)].map((name) => [name, name])];
  return {
    only: Object.entries(t.kinds),
    hours: Object.entries(t.periods),
    resource: named(resources.flatMap(({ id, group }) => [group ?? id, id]).sort()),
    node: named(nodes.map(({ name }) => name)),
  };
}

/** Returns the filters of the URL. One that is missing or unknown gets its first option. */
function chosenInUrl(options: ReturnType<typeof filterOptions>) {
  const inUrl = (key: keyof typeof options): string =>
    (options[key].find(([value]) => value === filtersInUrl().get(key)) ?? options[key][0])?.[0] ?? '';
  return { only: inUrl('only'), resource: inUrl('resource'), node: inUrl('node'), hours: inUrl('hours') };
}

export function IncidentsScreen({ status }: { readonly status: StatusView }) {
  const t = historyTexts();
  const options = filterOptions(status);
  const [search, setSearch] = useState(() => filtersInUrl().get('search')?.slice(0, SEARCH_MAX) ?? '');
  const [chosen, setChosen] = useState(() => chosenInUrl(options));
  const [count, setCount] = useState(AT_ONCE);
  const { only, resource, node, hours } = chosen;
  // The link to a panel has no filters.
  useEffect(() => {
    if (location.hash.startsWith('#/incidents')) keepFilters({ ...chosen, hours: hours === '0' ? '' : hours, search });
  }, [chosen, search, place.value]);
  const incidents = useIncidents({
    only: only === 'problems' || only === 'outages' ? only : undefined,
    resource: resource || undefined,
    node: node || undefined,
    search: search || undefined,
    since: hours === '0' ? undefined : new Date(minuteMs.value - Number(hours) * HOUR_MS).toISOString(),
    limit: count + 1,
  });
  // Expand the latest outage by default, because most visitors are looking for it.
  const outage = search === '' ? incidents?.find((incident) => incident.outage) : undefined;
  const choice = (key: keyof typeof chosen, label: string) => (
    <label>
      {label}
      <select
        name={key}
        value={chosen[key]}
        onChange={({ currentTarget }) => setChosen({ ...chosen, [key]: currentTarget.value })}
      >
        {options[key].map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
  return (
    <>
      <header class="screen-head">
        <h1>{texts().screens.incidents}</h1>
        <SearchField initial={search} onSearch={setSearch} />
      </header>
      <div class="history-filters">
        {choice('only', t.show)}
        {choice('hours', t.period)}
        {choice('resource', t.resource)}
        {choice('node', t.node)}
      </div>
      <p class="muted" role="status">
        {incidents === null ? texts().page.loading : incidents.length === 0 ? t.none : ''}
      </p>
      <div class="incidents">
        {incidents?.slice(0, count).map((incident) => (
          <IncidentCard key={incident.id} incident={incident} isOpen={incident === outage} />
        ))}
      </div>
      {incidents && incidents.length > count ? (
        <button type="button" class="quiet" onClick={() => setCount(count + AT_ONCE)}>
          {t.older}
        </button>
      ) : null}
    </>
  );
}
