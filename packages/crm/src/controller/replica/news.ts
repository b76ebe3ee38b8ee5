/** Applies the DC's updates to service incidents, and tracks the alerts that have not been delivered yet. */
import type { MessageOf, Summary } from '../messages.ts';
import { owedAfter } from '../news/selection.ts';
import type { ClusterState } from '../state/cluster-state.ts';
import { writeEntry } from '../state/journal.ts';
import { NEWS_MS, OWED_MAX, type OwedAlert, type Subject, type Trouble } from '../state/troubles.ts';
import type { ApplyContext } from './context.ts';

export function applyNews(context: ApplyContext, news: MessageOf<'news'>): void {
  const { state, standing, writer } = context;
  const changed = news.troubles.map((trouble): Trouble => {
    const before = state.troubles.find(({ subject }) => subject === trouble.subject);
    const isFirstTold = trouble.isTold && before?.isTold !== true;
    return { ...trouble, isToldApart: isFirstTold ? standing !== 'primary' : (before?.isToldApart ?? false) };
  });
  const gone = new Set<Subject>([...news.ended, ...changed.map(({ subject }) => subject)]);
  state.troubles = [...state.troubles.filter(({ subject }) => !gone.has(subject)), ...changed];
  if (news.takeoverGaps !== undefined) state.takeoverGaps = news.takeoverGaps;
  for (const { event, ...about } of news.entries) writeEntry(state, writer, { ...about, ...event });
}

export function applyAlertsDelivered({ state }: ApplyContext, { deliveries }: MessageOf<'alerts-delivered'>): void {
  state.newsRevisions += 1;
  const isDelivered = (owed: OwedAlert): boolean =>
    deliveries.some(({ alert, seq }) => alert === owed.alert && seq === owed.seq);
  state.owedAlerts = state.owedAlerts.filter((owed) => !isDelivered(owed));
}

/**
 * Merges the incidents for which members sent alerts while they were partitioned, so that each alert is followed by a
 * recovery alert. If the winning state has no such incident, the service is considered healthy, unless that state was
 * loaded from disk (`isLive` is false).
 */
export function recallTold(context: ApplyContext, summaries: readonly Summary[], isLive: boolean): void {
  const { state, writer } = context;
  for (const subject of new Set(summaries.flatMap(({ toldApart }) => toldApart))) {
    const known = state.troubles.find((trouble) => trouble.subject === subject);
    if (known?.isTold) continue;
    const { epochMs } = writer;
    const unknown = {
      subject,
      wellMs: isLive ? epochMs : null,
      notedMs: epochMs,
      node: null,
      causeSeq: null,
      isSudden: true,
      isUncertain: false,
      overMs: isLive ? epochMs : null,
    };
    state.troubles = [
      ...state.troubles.filter((trouble) => trouble !== known),
      { ...unknown, ...known, isTold: true, isToldApart: true },
    ];
  }
}

/**
 * Marks all alerted incidents as known to the primary partition. Members that join later receive them with the state.
 */
export function noteToldByAll(state: ClusterState): void {
  if (!state.troubles.some(({ isToldApart }) => isToldApart)) return;
  state.troubles = state.troubles.map((trouble) => ({ ...trouble, isToldApart: false }));
}

/** Queues the alerts for the events that were logged since the last call, and drops expired and excess alerts. */
export function oweAlerts({ state, configuration, writer }: ApplyContext): void {
  if (state.lastSeq === state.alertedSeq) return;
  const since = state.alertedSeq;
  state.alertedSeq = state.lastSeq;
  const alerts = configuration?.alerts ?? [];
  if (alerts.length === 0 && state.owedAlerts.length === 0) return;
  const first = state.journal.findLastIndex(({ seq }) => seq <= since) + 1;
  const fresh = state.journal
    .slice(first)
    .flatMap((entry) => alerts.flatMap((alert) => owedAfter(state.journal, alert, entry)))
    .map(({ alert, seq }): OwedAlert => ({ alert, seq, atMs: writer.epochMs }));
  const isConfigured = ({ alert }: OwedAlert): boolean => alerts.some(({ id }) => id === alert);
  const known = state.owedAlerts.filter((owed) => isConfigured(owed) && writer.epochMs - owed.atMs <= NEWS_MS);
  if (fresh.length === 0 && known.length === state.owedAlerts.length) return;
  const counted = Map.groupBy([...known, ...fresh], ({ alert }) => alert);
  const kept = new Set([...counted.values()].flatMap((owed) => owed.slice(-OWED_MAX)));
  state.owedAlerts = [...known, ...fresh].filter((owed) => kept.has(owed));
}
