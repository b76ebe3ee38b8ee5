/**
 * When people are told that something is amiss, and that it is over.
 *
 * A trouble is told once it has lasted, and its end once that has; what comes and goes in between is one trouble. So nobody is told of what
 * a planned move or a restart of Nyx does, and of each outage once.
 */
import type { Subject, Trouble } from '../state/troubles.ts';
import type { Sight } from './services.ts';

/** How long a trouble lasts before it is told. */
export const PATIENCE_MS = {
  /** A service ended by itself. */
  sudden: 10_000,
  /** It may run on a node that does not answer, and which is being isolated. */
  uncertain: 30_000,
  /** Somebody asked for what has ended it. */
  planned: 60_000,
  /** No other node could take over: no service is away for that. */
  redundancy: 60_000,
} as const;
/** How long all is well again before that is told. */
export const STEADY_MS = 10_000;
/** How much longer that news waits for other services that are on their way back. */
const CHAIN_MS = 120_000;

/** What has changed, and what is told now. */
export interface TroubleReview {
  /** New, or as they are from now on. */
  readonly troubles: readonly Trouble[];
  readonly ended: readonly Subject[];
  readonly begunToldOf: readonly Trouble[];
  readonly endToldOf: readonly Trouble[];
  /** After how long the next decision is due by itself; `null`: nothing is open. */
  readonly againMs: number | null;
}

interface Open {
  readonly trouble: Trouble;
  /** How long until it is to be told that it began, or ended; `null`: not by the passing of time. */
  readonly dueMs: number | null;
  readonly isOver: boolean;
}

interface Members {
  /** For how long they have been the same. What a node that does not answer runs is told of only after that: whoever was cut off is isolated by then. */
  readonly togetherMs: number;
  /** All of them are leaving: a service that is away is told of now or never. */
  readonly isLastLook: boolean;
  /** They have work in hand, which may bring back what is still away. */
  readonly isBusy: boolean;
}

/**
 * `ageOf`: how long ago something was noted that carries this civil time. A trouble whose subject is not among `sights` any more is over and
 * of no concern to anybody.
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
  // One message tells of all that ended together.
  const begins = open.some((each) => isFirst(each) && isDue(each) && each.trouble.subject !== null);
  const begun = open.filter(
    (each) => isFirst(each) && (isDue(each) || (begins && each.trouble.subject !== null && each.trouble.isSudden)),
  );
  const over = open.filter((each) => each.isOver && isDue(each));
  const isNearEnd = ({ trouble, dueMs, isOver }: Open): boolean =>
    trouble.subject !== null && dueMs !== null && dueMs > 0 && (isOver || trouble.isSudden);
  // Of a chain, such as a disk and what runs on it, the last link may come back long after the first.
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

/** Of a short outage that nobody asked for people are told once it is over. */
const isWorthTelling = ({ subject, isSudden, isTold }: Trouble): boolean => isTold || (isSudden && subject !== null);

/** The trouble as it is after this sight; `null` where there is none. The same object where nothing has changed. */
function followed(before: Trouble | undefined, subject: Subject, sight: Sight, epochMs: number): Trouble | null {
  switch (sight.is) {
    case 'unknown':
      return before ?? null;
    case 'resting':
      return before?.isTold ? before : null;
    case 'there':
      if (before === undefined || before.overMs !== null) return before ?? null;
      // The node was silent, and what it runs has not been started since.
      return before.isUncertain && before.node === sight.node
        ? { ...before, wellMs: epochMs, overMs: epochMs, isSudden: false }
        : { ...before, overMs: epochMs };
    case 'away': {
      // Whoever moves a service means it to be away for that moment; what happens to it after that is another matter.
      const wasMeant = before !== undefined && before.overMs !== null && !before.isSudden && !before.isTold;
      if (wasMeant && sight.isSudden) return followed(undefined, subject, sight, epochMs);
      const isSudden = sight.isSudden || (before?.isSudden ?? false);
      const isUncertain = sight.isUncertain && (before?.isUncertain ?? true);
      if (before) {
        // A node is seen to be lost a moment before that is written down.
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
