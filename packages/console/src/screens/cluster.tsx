/** The Cluster screen: the headline, the cluster diagram, warnings and recent incidents. */
import type { StatusView } from '@nyx/crm/contract';
import { useEffect, useState } from 'preact/hooks';
import { journal, minuteMs, nodeMs } from '../live.ts';
import { ACTS } from '../model/acts.ts';
import { incidentsOf } from '../model/incidents.ts';
import type { Service } from '../model/services.ts';
import { type ClusterVerdict, clusterVerdictOf, isClusterInMaintenance, statusLabelOf } from '../model/verdict.ts';
import { ActButton } from '../parts/act-dialog.tsx';
import { ClusterDiagram } from '../parts/cluster-diagram.tsx';
import { IncidentCard } from '../parts/incident-card.tsx';
import { OtherViews } from '../parts/other-views.tsx';
import { linkTo } from '../place.ts';
import { texts } from '../texts/index.ts';
import { moment, stopwatch } from '../texts/times.ts';

const LATEST = 3;

function Headline({ verdict }: { readonly verdict: ClusterVerdict }) {
  const t = texts().verdict;
  switch (verdict.type) {
    case 'apart':
      return <h1>{t.apart}</h1>;
    case 'maintenance':
      return <h1>{t.maintenance}</h1>;
    case 'stopped':
    case 'unwatched':
      return <h1>{t[verdict.type](verdict.services.map(({ id }) => id))}</h1>;
    case 'empty':
      return <h1>{t.empty}</h1>;
    case 'down': {
      const names = verdict.services.map(({ id }) => id);
      if (!verdict.isCertain) return <h1>{t.mayBeDown(names)}</h1>;
      return <h1>{verdict.tone === 'busy' ? t.moving(names) : t.down(names)}</h1>;
    }
    case 'runs': {
      const whole = verdict.services.filter(({ node }) => node !== null);
      const [only] = whole;
      if (whole.length === 1 && only?.node) {
        const [service, between, node] = t.runs(only.id, only.node);
        return (
          <h1>
            <span class="whole">{service}</span>
            <span class="between">{between}</span>
            <span class="whole">{node}</span>
          </h1>
        );
      }
      return <h1>{t.allRun(verdict.services.length)}</h1>;
    }
  }
}

/** Returns sentences that say whether failover is possible, or that this is not known yet. */
function takeoverWords(status: StatusView, services: readonly Service[]): readonly string[] {
  const t = texts().verdict;
  const { takeoverGaps, nodes } = status;
  if (takeoverGaps === null) return [t.unknownTakesOver];
  if (takeoverGaps.length > 0) return takeoverGaps.map(({ node, why }) => t.noFailover(node, `${why}.`));
  const holders = [...new Set(services.flatMap(({ node }) => node ?? []))];
  return holders.map((holder) => {
    const others = nodes.filter(({ name, state }) => name !== holder && state === 'online');
    const [other] = others;
    if (!other) return t.noFailover(holder, t.noOther);
    return others.length === 1 ? t.takesOver(holder, other.name) : t.takesOverOther(holder);
  });
}

const CLOCK_TICK_MS = 100;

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

function Detail({ status, verdict }: { readonly status: StatusView; readonly verdict: ClusterVerdict }) {
  const t = texts().verdict;
  if (verdict.type === 'apart') return <p>{verdict.reason}</p>;
  if (verdict.type === 'down') {
    const pendingReasons = status.nodes.flatMap(({ name, pending }) =>
      pending === null ? [] : [`${name}: ${pending}`],
    );
    const missing = verdict.services.flatMap(({ members }) => members.filter(({ state }) => state !== 'started'));
    const reasons = new Set(
      missing.map(({ id, operation, why }) => (operation === null ? why : `${id}: ${operation}`)),
    );
    return (
      <>
        {verdict.sinceMs === null ? null : (
          <Clock sinceMs={verdict.sinceMs} words={verdict.isCertain ? t.away : t.unheard} />
        )}
        {(pendingReasons.length > 0 ? pendingReasons : [...reasons].slice(0, 2)).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </>
    );
  }
  if (verdict.type !== 'runs') return null;
  const [since] = verdict.services
    .flatMap((service) => service.since ?? [])
    .toSorted()
    .reverse();
  return (
    <>
      {since === undefined ? null : <p>{t.since(moment(since, minuteMs.value))}</p>}
      {takeoverWords(status, verdict.services).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
    </>
  );
}

function Warnings({ status }: { readonly status: StatusView }) {
  return status.warnings.length === 0 ? null : (
    <section class="warnings">
      <h2>{texts().warnings}</h2>
      <ul>
        {status.warnings.map(({ code, message, remedy }) => (
          <li key={`${code} ${message}`}>
            <p>{message}</p>
            <p class="muted">{remedy}</p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A node that has not won needs the confirmation even for a peer that has left. A winner needs it only to take over. */
function mayNeedConfirmation({ witness, fencing, nodes, seenBy }: StatusView, node: string): boolean {
  if (witness?.state === 'lost') return node !== seenBy;
  if (witness?.state === 'won' || witness?.state === 'alone')
    return fencing.pending.some(
      ({ target, state }) => target === node && target !== seenBy && state !== 'self-fencing',
    );
  return nodes.some(({ name, state }) => name === node && (state === 'lost' || state === 'fencing'));
}

export function ClusterScreen({ status }: { readonly status: StatusView }) {
  const t = texts();
  const verdict = clusterVerdictOf(status, journal.value);
  const isInMaintenance = isClusterInMaintenance(status);
  const footOf = (node: string) =>
    mayNeedConfirmation(status, node) ? <ActButton act={ACTS.confirmOff(node)} /> : null;
  const latest = incidentsOf(journal.value).slice(0, LATEST);
  return (
    <>
      <section class="verdict" data-tone={verdict.tone} aria-live="polite">
        <p class="mood">{t.verdict[statusLabelOf(verdict)]}</p>
        <Headline verdict={verdict} />
        <Detail status={status} verdict={verdict} />
        {verdict.type === 'apart' || (verdict.type === 'down' && !isInMaintenance) ? null : (
          <ActButton
            act={ACTS.maintenance(!isInMaintenance, '', null)}
            words={t.wholeCluster[isInMaintenance ? 'end' : 'begin']}
          />
        )}
      </section>
      <ClusterDiagram status={status} footOf={footOf} />
      <OtherViews status={status} />
      <Warnings status={status} />
      {latest.length === 0 ? null : (
        <section class="latest">
          <header>
            <h2>{t.latest}</h2>
            <a href={linkTo('incidents')}>{t.allIncidents}</a>
          </header>
          <div class="incidents">
            {latest.map((incident) => (
              <IncidentCard key={incident.first.seq} incident={incident} />
            ))}
          </div>
        </section>
      )}
    </>
  );
}
