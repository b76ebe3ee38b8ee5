/**
 * Splits the outage of one Nyx failover into phases, using the event log and the client's HTTP responses. Does no I/O.
 */
import type { JournalEntry } from '@nyx/contract';
import type { PageAnswer } from '../lab/clients/outage.ts';
import { PAGE_RESOURCE } from '../lab/cluster-session.ts';

export interface TimePart {
  readonly name: string;
  /** Start of the phase, relative to the last response before the outage. Null for the time between phases. */
  readonly fromMs: number | null;
  readonly ms: number;
}

/** The start and end of one outage, in milliseconds since the epoch. */
export interface OutageTimes {
  readonly deadNode: string;
  readonly lastPageMs: number;
  /** Time of the first HTTP response from another node. */
  readonly firstPageMs: number;
}

/**
 * Finds the outage after `deadNode` lost power in the client's responses. Returns null until another node has
 * responded.
 */
export function outageTimesOf(pages: readonly PageAnswer[], deadNode: string, powerCutMs: number): OutageTimes | null {
  const ordered = pages.toSorted((one, other) => one.atMs - other.atMs);
  const first = ordered.findIndex(({ atMs, node }) => atMs > powerCutMs && node !== deadNode);
  const [last, next] = [ordered[first - 1], ordered[first]];
  return last && next ? { deadNode, lastPageMs: last.atMs, firstPageMs: next.atMs } : null;
}

interface Step {
  readonly name: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The label for time outside all phases: scheduling, messages between nodes, and waiting for a CPU. */
export const NOT_EXPLAINED = 'between phases';

const timeOf = (entry: JournalEntry): number => Date.parse(entry.at);

/**
 * Returns the resource starts on surviving nodes that began before the first HTTP response. Starts after the web
 * server's are left out, because they do not delay the response.
 */
function startsOf(entries: readonly JournalEntry[], { deadNode, firstPageMs }: OutageTimes): readonly Step[] {
  const ofStart = entries.filter(({ node, data }) => node !== deadNode && data.operation === 'start');
  const served = ofStart.find(({ kind, resource }) => kind === 'operation-finished' && resource === PAGE_RESOURCE);
  return ofStart
    .filter((entry) => entry.kind === 'operation-started' && timeOf(entry) < firstPageMs)
    .filter(({ seq }) => !served || seq < served.seq)
    .map((begun) => {
      const isEnd = ({ kind, seq, resource }: JournalEntry) =>
        kind !== 'operation-started' && seq > begun.seq && resource === begun.resource;
      const ended = ofStart.find(isEnd);
      return { name: `start of ${begun.resource}`, fromMs: timeOf(begun), toMs: ended ? timeOf(ended) : firstPageMs };
    });
}

const OF_LOSS: readonly JournalEntry['kind'][] = [
  'node-lost',
  'fencing-delayed',
  'fencing-started',
  'fencing-succeeded',
];

/**
 * Returns the phases up to the end of fencing: failure detection, the wait before the fence agent starts, and the
 * agent's run.
 */
function fencingPhasesOf(entries: readonly JournalEntry[], { deadNode, lastPageMs }: OutageTimes): readonly Step[] {
  const ofLoss = entries.filter(({ kind, node }) => node === deadNode && OF_LOSS.includes(kind));
  const find = (wanted: JournalEntry['kind']) => ofLoss.find(({ kind }) => kind === wanted);
  const [noticed, delayed, done] = [ofLoss[0], find('fencing-delayed'), find('fencing-succeeded')];
  if (!noticed || !done) return [];
  const started = find('fencing-started');
  // If a power status query reported "off", fencing was complete at that moment. A fence agent run that started later
  // does not count toward the outage.
  const beginMs = timeOf(started && started.seq < done.seq ? started : done);
  // Attribute the wait to the fencing delay only if the whole delay elapsed. Otherwise attribute it to the power status
  // query.
  const wasHeldBack = delayed !== undefined && beginMs - timeOf(delayed) >= Number(delayed.data.delayMs);
  // The power query is sent before the node is declared lost. The event log has only its duration, so derive its start
  // time.
  const askedMs = done.data.action === 'status' ? beginMs - Math.round(Number(done.data.agentMs)) : beginMs;
  const noticedMs = Math.min(timeOf(noticed), askedMs);
  return [
    { name: 'detection', fromMs: lastPageMs, toMs: noticedMs },
    { name: wasHeldBack ? 'fencing delay' : 'power query', fromMs: noticedMs, toMs: beginMs },
    { name: 'fencing', fromMs: beginMs, toMs: timeOf(done) },
  ];
}

/**
 * Returns the phases of the outage in start order. Their durations add up to exactly the outage. Where two phases
 * overlap, the time counts toward the earlier one.
 */
export function accountOf(entries: readonly JournalEntry[], times: OutageTimes): readonly TimePart[] {
  const { lastPageMs, firstPageMs } = times;
  const starts = startsOf(entries, times);
  const lastEndMs = Math.max(...starts.map(({ toMs }) => toMs).filter((toMs) => toMs <= firstPageMs));
  const steps: readonly Step[] = [
    ...fencingPhasesOf(entries, times),
    ...starts,
    ...(Number.isFinite(lastEndMs) ? [{ name: 'first response', fromMs: lastEndMs, toMs: firstPageMs }] : []),
  ];
  const parts: TimePart[] = [];
  let coveredToMs = lastPageMs;
  let explainedMs = 0;
  for (const { name, fromMs, toMs } of steps) {
    const end = Math.min(toMs, firstPageMs);
    const begin = Math.max(fromMs, coveredToMs);
    const ms = Math.max(0, end - begin);
    parts.push({ name, fromMs: begin - lastPageMs, ms });
    explainedMs += ms;
    coveredToMs = Math.max(coveredToMs, end);
  }
  return [...parts, { name: NOT_EXPLAINED, fromMs: null, ms: firstPageMs - lastPageMs - explainedMs }];
}
