/** Says which problem causes which, so that the status shows each fault once. See docs/internals/crm/verdict.md. */

import { withoutNumber } from '@nyx/config';
import { t } from '@nyx/foundation';
import { absorbGaps, isEverywhere } from './gap-problems.ts';
import type { HealthFacts } from './health-facts.ts';
import { absorbOutages } from './outage-problems.ts';
import { type About, about, isAbsence, isOn, isUnfit, ofKind, type Problem, withCode } from './problem.ts';
import { absorbFailures, failsWithoutSecret, followsFailedLaunch, isMissingSecret } from './secret-problems.ts';

type Selector<Selected extends Problem> = ((each: Problem) => each is Selected) | ((each: Problem) => boolean);

/** Given all problems, returns a function that finds the cause of one. */
type Row = (problems: readonly Problem[], facts: HealthFacts) => (effect: Problem) => Problem | undefined;

const row =
  <Cause extends Problem, Effect extends Problem>(
    isCause: Selector<Cause>,
    isEffect: Selector<Effect>,
    when: (cause: Cause, effect: Effect, facts: HealthFacts) => boolean = () => true,
  ): Row =>
  (problems, facts) => {
    let causes: readonly Cause[] | undefined;
    return (effect) => {
      if (!isEffect(effect)) return undefined;
      causes ??= problems.filter((each): each is Cause => isCause(each));
      return causes.find((cause) => when(cause, effect as Effect, facts));
    };
  };

/** Rows with the same result. Without `absorb` or `keep`, the effect is omitted. */
interface Section {
  readonly rows: readonly Row[];
  /** Returns the cause, which also describes its effects. */
  readonly absorb?: (facts: HealthFacts, cause: Problem, effects: readonly Problem[]) => Problem;
  /** Returns the effect, which stays a problem of its own. */
  readonly keep?: (cause: Problem, effect: Problem) => Problem;
}

const gap =
  (...reasons: readonly About<'gap'>['subject']['reason'][]) =>
  (problem: Problem): problem is About<'gap'> =>
    problem.subject.type === 'gap' && reasons.includes(problem.subject.reason);

const isFailedFencing = (problem: Problem): boolean => problem.kind === 'fencing' && problem.code !== undefined;
const hasError = (kind: Problem['kind']) => (problem: Problem) => problem.kind === kind && Boolean(problem.error);
const isUnknown = (kind: Problem['kind']) => (each: Problem) => each.kind === kind && each.severity === 'unknown';
const sharesNode = (cause: Problem, { nodes = [] }: Problem): boolean => nodes.some((node) => isOn(cause, node));
const isOnPeer = (cause: Problem, effect: Problem): boolean => !sharesNode(cause, effect);
/** A node that is unfit does not keep the others from taking over from it. */
const limitsPeers = (cause: Problem, effect: Problem): boolean => !isUnfit(cause) || isOnPeer(cause, effect);
const isAwayOnPurpose = ({ kind, subject, nextStep, severity }: Problem): boolean =>
  kind === 'standby' || (subject.type === 'member' && nextStep === null && severity === undefined);
const isOfGap = ({ failure }: Problem, { subject }: About<'gap'>): boolean =>
  withoutNumber(failure?.resource ?? '') === subject.gap.failedResource;
const limitsFailover = ({ kind, state }: Problem): boolean =>
  kind !== 'failover' && (state === 'maintenance' || state === 'no-redundancy');

/**
 * Each row is a cause, an effect and a condition. The sections apply from the top, each to the result of the one before, so
 * an effect passes on what it has absorbed. Within a section, the first row that finds a cause wins.
 */
const CAUSES: readonly Section[] = [
  {
    rows: [
      row(about('membership'), about('member')),
      row(isFailedFencing, about('member'), sharesNode),
      row(isFailedFencing, ofKind('device'), sharesNode),
    ],
  },
  {
    // Devices that share a management network fail with the same error as the fencing, so theirs is shown on request.
    keep: (cause, { error, ...device }) =>
      error === cause.error ? device : { ...device, details: [t`Error: ${error ?? ''}`] },
    rows: [
      row(hasError('fencing'), hasError('device'), (cause, effect) => cause.error === effect.error),
      row(hasError('fencing'), hasError('device')),
    ],
  },
  {
    absorb: absorbOutages,
    rows: [
      row(ofKind('quorum'), about('outage')),
      row(isAbsence, about('outage'), (cause, { subject }) => isOn(cause, subject.awaited)),
      // A cleanup or a restart cannot help on an unfit node.
      row(isUnfit, about('outage'), sharesNode),
    ],
  },
  {
    absorb: absorbGaps,
    rows: [
      row(limitsFailover, gap('scheduler'), isEverywhere),
      row(isAbsence, gap('quorum'), limitsPeers),
      row(ofKind('quorum', 'fencing', 'node', 'standby'), gap('nodes-unavailable'), limitsPeers),
      row(ofKind('data'), gap('replica')),
      row(ofKind('witness'), gap('witness')),
      row(ofKind('device'), gap('fence-device'), sharesNode),
      row(withCode('NYX_CLUSTER_SETTINGS_PENDING'), gap('settings')),
      row(withCode('NYX_RING_WATCHDOG_FAILED'), gap('watchdog'), sharesNode),
      row(withCode('NYX_CLUSTER_HANDLER_NEEDS_PACEMAKER'), gap('handler'), isOnPeer),
      row(ofKind('failure'), gap('failures'), (cause, effect) => isOfGap(cause, effect) && isOnPeer(cause, effect)),
    ],
  },
  { rows: [row(about('gap'), about('single-node'))] },
  {
    keep: (root, effect) => ({ ...effect, root }),
    rows: [
      // A refused secret stays apart from its effects, as a matter of security.
      row(withCode('NYX_HOST_SECRET_WRITABLE'), () => true, failsWithoutSecret),
      // The missing redundancy stays visible, but no repair can bring back a replica whose node is away on purpose.
      row(isAwayOnPurpose, about('claim'), (cause, claim) => claim.subject.isOnlyReplica && isOnPeer(cause, claim)),
    ],
  },
  { absorb: absorbFailures, rows: [row(isMissingSecret, () => true, failsWithoutSecret)] },
  {
    absorb: absorbFailures,
    rows: [row(isMissingSecret, ofKind('outage', 'resource', 'failover'), followsFailedLaunch)],
  },
  // A node without a manager is the reason why services cannot be checked, and the headline names them.
  { rows: [row(isUnknown('node'), isUnknown('outage'))] },
];

function applySection(facts: HealthFacts, problems: readonly Problem[], { rows, absorb, keep }: Section) {
  const finders = rows.map((each) => each(problems, facts));
  const causeOf = (effect: Problem) => finders.reduce<Problem | undefined>((so, find) => so ?? find(effect), undefined);
  const causes = new Map(problems.map((problem) => [problem, causeOf(problem)]));
  const effectsOf = Map.groupBy(problems, (problem) => causes.get(problem));
  return problems.flatMap((problem) => {
    const [cause, effects] = [causes.get(problem), effectsOf.get(problem)];
    if (cause) return keep?.(cause, problem) ?? [];
    return effects && absorb ? { ...absorb(facts, problem, effects), effects } : problem;
  });
}

/** Returns the problems that the status shows, in the order in which they were found. */
export const rootProblems = (facts: HealthFacts, found: readonly Problem[]): readonly Problem[] =>
  CAUSES.reduce((problems, section) => applySection(facts, problems, section), found);
