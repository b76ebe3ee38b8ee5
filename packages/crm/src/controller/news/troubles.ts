/**
 * Decides when to alert on the beginning and the end of an incident.
 *
 * An incident is reported after a grace period, and its end once the service has stayed up for a while. Flapping in
 * between counts as one incident. So a planned move or a restart of Nyx causes no alert, and each outage is reported
 * once.
 */
import type { Subject, Trouble } from '../state/troubles.ts';
import type { Sight } from './services.ts';

/** How long an incident must last before it is reported. */
export const PATIENCE_MS = {
  /** A service went down unexpectedly. */
  sudden: 10_000,
  /** The service may still be running on a lost node that has not been fenced yet. */
  uncertain: 30_000,
  /** The outage was planned. */
  planned: 60_000,
  /** Failover is not possible, but no service is down because of that. */
  redundancy: 60_000,
} as const;
/** How long a recovery must last before it is reported. */
export const STEADY_MS = 10_000;
/** How much longer a recovery alert waits for other services that are still recovering. */
const CHAIN_MS = 120_000;

/** The changes to the incidents, and the alerts that are due now. */
export interface TroubleReview {
  /** New and changed incidents. */
  readonly troubles: readonly Trouble[];
  readonly ended: readonly Subject[];
  readonly begunToldOf: readonly Trouble[];
  readonly endToldOf: readonly Trouble[];
  /** The time until the next review is due, or `null` if no timer is needed. */
  readonly againMs: number | null;
}

interface Open {
  readonly trouble: Trouble;
  /** The time until the beginning or the end is due to be reported, or `null` if time alone will not make it due. */
  readonly dueMs: number | null;
  readonly isOver: boolean;
}

interface Members {
  /**
   * The time since the last membership change. The grace period of an uncertain outage restarts with each change,
   * because a partitioned member would be fenced within that period.
   */
  readonly togetherMs: number;
  /** All members are shutting down, so this is the last chance to report an outage. */
  readonly isLastLook: boolean;
  /** The cluster has not settled, so services that are down may still recover. */
  readonly isBusy: boolean;
}

/**
 * Compares the known incidents with the current health of their subjects. `ageOf` returns the age of a wall-clock
 * timestamp. An incident whose subject is no longer in `sights` ends without an alert.
 */
export function reviewTroubles(
  known: readonly Trouble[],
  sights: ReadonlyMap<Subject, Sight>,
  epochMs: number,
  ageOf: (notedMs: number) => number,
  members: Members = { togetherMs: Number.POSITIVE_INFINITY, isLastLook: false, isBusy: false },
): TroubleReview {
  const ended: Subject[] = known.filter(({ subject }) => !sights.has(subject)).map(({ subject }) => subject);
  const open: Open[] = [];
  for (const [subject, sight] of sights) {
    const before = known.find((trouble) => trouble.subject === subject);
    const trouble = followed(before, subject, sight, epochMs);
    if (trouble !== null) open.push({ trouble, ...dueOf(trouble, sight, ageOf, members) });
    else if (before) ended.push(subject);
  }
  const isDue = ({ dueMs }: Open): boolean => dueMs !== null && dueMs <= 0;
  const isFirst = ({ trouble, isOver }: Open): boolean => !isOver && !trouble.isTold;
  // Services that went down together are reported in one alert.
  const begins = open.some((each) => isFirst(each) && isDue(each) && each.trouble.subject !== null);
  const begun = open.filter(
    (each) => isFirst(each) && (isDue(each) || (begins && each.trouble.subject !== null && each.trouble.isSudden)),
  );
  const over = open.filter((each) => each.isOver && isDue(each));
  const isNearEnd = ({ trouble, dueMs, isOver }: Open): boolean =>
    trouble.subject !== null && dueMs !== null && dueMs > 0 && (isOver || trouble.isSudden);
  // In a dependency chain, such as a disk and the service that uses it, the last may recover long after the first.
  const awaitsChain =
    members.isBusy &&
    open.some(({ trouble, isOver }) => trouble.subject !== null && trouble.isTold && !isOver) &&
    over.some(({ trouble }) => trouble.subject !== null) &&
    over.every(({ dueMs }) => (dueMs ?? 0) > -CHAIN_MS);
  const awaitsOthers = awaitsChain || open.some(isNearEnd);
  const settled = over.filter(({ trouble }) => trouble.subject === null || !awaitsOthers);
  const told = (each: Open): Trouble => (begun.includes(each) ? { ...each.trouble, isTold: true } : each.trouble);
  const rest = open.filter((each) => !settled.includes(each));
  const waits = rest.flatMap(({ dueMs }) => (dueMs === null || dueMs <= 0 ? [] : [dueMs]));
  if (awaitsChain) waits.push(STEADY_MS);
  return {
    troubles: rest.map(told).filter((trouble) => !known.includes(trouble)),
    ended: [...ended, ...settled.map(({ trouble }) => trouble.subject)],
    begunToldOf: begun.map(({ trouble }) => trouble),
    endToldOf: settled.map(({ trouble }) => trouble).filter(isWorthTelling),
    againMs: waits.length === 0 ? null : Math.min(...waits),
  };
}

/** A short unplanned outage is reported only when it has ended. */
const isWorthTelling = ({ subject, isSudden, isTold }: Trouble): boolean => isTold || (isSudden && subject !== null);

/**
 * Returns the incident updated for the current health, or `null` if there is none. Returns `before` itself if
 * unchanged.
 */
function followed(before: Trouble | undefined, subject: Subject, sight: Sight, epochMs: number): Trouble | null {
  switch (sight.is) {
    case 'unknown':
      return before ?? null;
    case 'resting':
      return before?.isTold ? before : null;
    case 'there':
      if (before === undefined || before.overMs !== null) return before ?? null;
      // If the service is up on the same node, that node was only unreachable and there was no outage.
      return before.isUncertain && before.node === sight.node
        ? { ...before, wellMs: epochMs, overMs: epochMs, isSudden: false }
        : { ...before, overMs: epochMs };
    case 'away': {
      // An unplanned outage shortly after a planned move is a new incident.
      const wasMeant = before !== undefined && before.overMs !== null && !before.isSudden && !before.isTold;
      if (wasMeant && sight.isSudden) return followed(undefined, subject, sight, epochMs);
      const isSudden = sight.isSudden || (before?.isSudden ?? false);
      const isUncertain = sight.isUncertain && (before?.isUncertain ?? true);
      if (before) {
        // The loss of a node is detected shortly before its event is logged.
        const causeSeq = before.causeSeq ?? sight.causeSeq;
        const now = { ...before, overMs: null, isSudden, isUncertain, causeSeq };
        const isKnown =
          before.overMs === null &&
          before.isSudden === isSudden &&
          before.isUncertain === isUncertain &&
          before.causeSeq === causeSeq;
        return isKnown ? before : now;
      }
      const wellMs = sight.wellAgoMs === null ? null : epochMs - sight.wellAgoMs;
      const { node, causeSeq } = sight;
      return {
        subject,
        wellMs,
        notedMs: epochMs,
        node,
        causeSeq,
        isSudden,
        isUncertain,
        isTold: false,
        isToldApart: false,
        overMs: null,
      };
    }
  }
}

function dueOf(
  trouble: Trouble,
  sight: Sight,
  ageOf: (notedMs: number) => number,
  { togetherMs, isLastLook }: Members,
): Pick<Open, 'dueMs' | 'isOver'> {
  const { overMs } = trouble;
  if (overMs !== null && sight.is === 'there') return { isOver: true, dueMs: STEADY_MS - ageOf(overMs) };
  if (trouble.isTold || sight.is !== 'away') return { isOver: false, dueMs: null };
  const { isSudden, subject } = trouble;
  if (isLastLook && subject !== null && !sight.isUncertain) return { isOver: false, dueMs: 0 };
  const kind = subject === null ? 'redundancy' : sight.isUncertain ? 'uncertain' : isSudden ? 'sudden' : 'planned';
  const ageMs = ageOf(trouble.notedMs);
  return { isOver: false, dueMs: PATIENCE_MS[kind] - (kind === 'uncertain' ? Math.min(ageMs, togetherMs) : ageMs) };
}
