/**
 * What the time of one failover of Nyx was spent on, out of the cluster's journal and the client's pages. Pure.
 */
import type { JournalEntry } from '@nyx/crm/contract';
import { PAGE_RESOURCE } from '../lab/cluster-session.ts';
import type { PageAnswer } from '../lab/outage.ts';

export interface TimePart {
  readonly name: string;
  /** When it began, counted from the last page before the outage; null for what lies between the others. */
  readonly fromMs: number | null;
  readonly ms: number;
}

/** One outage, in milliseconds since the epoch. */
export interface OutageTimes {
  readonly deadNode: string;
  readonly lastPageMs: number;
  /** The first page that another node served. */
  readonly firstPageMs: number;
}

/** The outage that the client's `pages` show of a node whose power was cut; null while no other node has served one. */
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

/** What no step covers: plans, messages between the nodes, and the processes that had to wait for a processor. */
export const NOT_EXPLAINED = 'between these steps';

const timeOf = (entry: JournalEntry): number => Date.parse(entry.at);

/**
 * The starts of resources on other nodes than the dead one that had ended when the first page came, or were under way. What is started
 * after the web server, no page waits for.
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

/** Until anybody noticed, from there to the fence agent, and the agent itself. */
function isolationOf(entries: readonly JournalEntry[], { deadNode, lastPageMs }: OutageTimes): readonly Step[] {
  const ofLoss = entries.filter(({ kind, node }) => node === deadNode && OF_LOSS.includes(kind));
  const find = (wanted: JournalEntry['kind']) => ofLoss.find(({ kind }) => kind === wanted);
  const [noticed, delayed, done] = [ofLoss[0], find('fencing-delayed'), find('fencing-succeeded')];
  if (!noticed || !done) return [];
  const started = find('fencing-started');
  // What the device says of the power may be the isolation already: an agent that is started after that, nobody waits for.
  const beginMs = timeOf(started && started.seq < done.seq ? started : done);
  // A delay that was cut short was ended by what the device said of the power.
  const wasHeldBack = delayed !== undefined && beginMs - timeOf(delayed) >= Number(delayed.data.delayMs);
  // The device is asked before the node counts as lost, and the journal tells only how long it took.
  const askedMs = done.data.action === 'status' ? beginMs - Math.round(Number(done.data.agentMs)) : beginMs;
  const noticedMs = Math.min(timeOf(noticed), askedMs);
  return [
    { name: 'silence', fromMs: lastPageMs, toMs: noticedMs },
    { name: wasHeldBack ? 'hold-back' : 'power query', fromMs: noticedMs, toMs: beginMs },
    { name: 'fencing', fromMs: beginMs, toMs: timeOf(done) },
  ];
}

/**
 * The parts of the outage, in the order in which they began; together they are exactly as long as it. Time that two steps share
 * counts for the one that began first.
 */
export function accountOf(entries: readonly JournalEntry[], times: OutageTimes): readonly TimePart[] {
  const { lastPageMs, firstPageMs } = times;
  const starts = startsOf(entries, times);
  const lastEndMs = Math.max(...starts.map(({ toMs }) => toMs).filter((toMs) => toMs <= firstPageMs));
  const steps: readonly Step[] = [
    ...isolationOf(entries, times),
    ...starts,
    ...(Number.isFinite(lastEndMs) ? [{ name: 'first page', fromMs: lastEndMs, toMs: firstPageMs }] : []),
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
