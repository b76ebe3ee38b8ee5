/** The top of the Cluster screen: the manager's verdict, its most urgent problem, and the next step. */
import type { HealthState, StatusView } from '@nyx/contract';
import { useEffect, useState } from 'preact/hooks';
import { minuteMs, nodeMs, silentS } from '../live.ts';
import { toneOfHealth } from '../model/placement.ts';
import { texts } from '../texts/index.ts';
import { stopwatch, zonedMoment } from '../texts/times.ts';
import { useIncidents } from './incident-card.tsx';
import { divideProblems, ProblemDetails } from './problems.tsx';

const CLOCK_TICK_MS = 100;
/** A headline with more characters is set in smaller type, so that the main button stays on a phone's first screen. */
const LONG_HEADLINE = 56;
const RUNNING: readonly HealthState[] = ['healthy', 'degraded', 'no-redundancy'];

/** Returns the manager's verdict, or `unknown` while the node is not responding and its verdict may be out of date. */
export const displayedHealth = ({ verdict }: StatusView) =>
  silentS.value > 0 ? ({ state: 'unknown', severity: 'unknown' } as const) : verdict;

/** Sets the names of services and nodes apart, and keeps them from wrapping at a hyphen. */
function Headline({ status: { verdict, services, nodes } }: { readonly status: StatusView }) {
  const names = new Set([...services.map(({ id }) => id), ...nodes.map(({ name }) => name)]);
  // A single sentence is a title and needs no period. Other punctuation stays with its word, so it never starts a line.
  const words = verdict.headline.replace(/^([^.。]*)[.。]$/, '$1').split(/([\w.-]+[,、]?)/);
  return (
    <h1 data-long={verdict.headline.length > LONG_HEADLINE} data-running={RUNNING.includes(verdict.state)}>
      {words.map((word) => (names.has(word.replace(/[.,、]$/, '')) ? <b key={word}>{word}</b> : word))}
    </h1>
  );
}

/** A running clock of the current downtime. */
function Clock({ sinceMs, words }: { readonly sinceMs: number; readonly words: string }) {
  const [begun] = useState(() => ({ downtimeMs: nodeMs.peek() - sinceMs, atMs: performance.now() }));
  const [, draw] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => draw(performance.now()), CLOCK_TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return (
    <p class="clock" role="timer">
      <b>{stopwatch(begun.downtimeMs + performance.now() - begun.atMs)}</b> {words}
    </p>
  );
}

function OutageClock({ words }: { readonly words: string }) {
  const incidents = useIncidents({ only: 'outages', since: new Date(minuteMs.value).toISOString() }) ?? [];
  const starts = incidents.flatMap(({ outage }) => (outage?.endedAt === null ? Date.parse(outage.startedAt) : []));
  const sinceMs = Math.min(...starts);
  return starts.length === 0 ? null : <Clock key={sinceMs} sinceMs={sinceMs} words={words} />;
}

function Times({ status: { verdict, services } }: { readonly status: StatusView }) {
  const t = texts().verdict;
  if (verdict.state === 'down' || verdict.state === 'unknown')
    return <OutageClock words={verdict.state === 'down' ? t.away : t.unheard} />;
  const since = services.length === 1 && RUNNING.includes(verdict.state) ? services[0]?.since : null;
  return since ? <p class="muted">{t.since(zonedMoment(since, minuteMs.value))}</p> : null;
}

export function VerdictBanner({ status }: { readonly status: StatusView }) {
  const t = texts();
  const { verdict } = status;
  const isStale = silentS.value > 0;
  const { state, severity } = displayedHealth(status);
  const { first, others, acknowledged } = divideProblems(verdict);
  const counts = [
    ...(others.length > 0 ? [t.problems.more(others.length)] : []),
    ...(acknowledged.length > 0 ? [t.problems.acknowledgedCount(acknowledged.length)] : []),
  ];
  const tone = isStale ? 'none' : toneOfHealth(verdict);
  return (
    <section class="verdict" data-state={state} data-severity={severity} data-tone={tone}>
      <div aria-live="polite">
        <p class="mood">
          {t.healthStates[state]}
          {counts.length === 0 ? null : (
            <button type="button" class="quiet" onClick={() => document.getElementById('problems')?.focus()}>
              {counts.join(' · ')}
            </button>
          )}
        </p>
        {isStale ? <p>{t.verdict.lastKnown}</p> : null}
        <Headline status={status} />
        {isStale ? null : <Times status={status} />}
        {isStale || verdict.takeover === null ? null : <p class="muted">{verdict.takeover}</p>}
      </div>
      {first ? <ProblemDetails status={status} problem={first} isMain /> : null}
    </section>
  );
}
