/**
 * Reduces the latest results of one resource on one node to a named state. `docs/internals/scheduler/observation.md` has
 * the tables. The manager's `instance-machine.ts` keeps a stricter account for the safety checks, in which no failure is
 * ignored or expires.
 */

import { isProbe, judgeResult, OCF, plainExitCode } from '../history/result-meaning.ts';
import type { OperationRecord, ResourceHistory } from '../model/history.ts';
import type { OnFail } from '../model/on-fail.ts';

export interface Failure {
  readonly record: OperationRecord;
  readonly onFail: OnFail;
  /** True if the failure is older than `failure-timeout`. */
  readonly hasExpired: boolean;
  /** True if the resource's state on the node has been unknown since, so that it was probed again. */
  readonly predatesProbe: boolean;
}

/** A record of the history, with its failure if it is one. */
export interface Result {
  readonly record: OperationRecord;
  readonly failure: Failure | null;
}

/** `undemoted`: a demotion has failed. The resource may still be promoted, and only a stop can end that. */
export type Level = 'started' | 'promoted' | 'undemoted';

export type InstanceState =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'stopped' }
  /** `ignored` is the latest failure with `on-fail: ignore` that no success has followed. */
  | { readonly kind: 'running'; readonly level: Level; readonly ignored: Failure | null }
  /** The resource may be active up to `level`. `failures` are those that await their recovery, oldest first. */
  | { readonly kind: 'failed'; readonly level: Level; readonly failures: readonly Failure[] };

export type ActiveState = Extract<InstanceState, { readonly level: Level }>;

export const isActive = (state: InstanceState): state is ActiveState =>
  state.kind === 'running' || state.kind === 'failed';

type Phase = 'unknown' | 'stopped' | Level;

/** What one result shows. */
type Finding = 'nothing' | 'stopped' | Level | 'active' | 'maybe-promoted' | 'outdated';

/** The phase after a finding: by the phase before it, or else `otherwise`. A phase without an entry stays. */
const TRANSITIONS: Readonly<Record<Finding, Partial<Record<Phase | 'otherwise', Phase>>>> = {
  nothing: {},
  stopped: { otherwise: 'stopped' },
  started: { otherwise: 'started' },
  promoted: { otherwise: 'promoted' },
  undemoted: { otherwise: 'undemoted' },
  active: { unknown: 'started', stopped: 'started' },
  'maybe-promoted': { undemoted: 'undemoted', otherwise: 'promoted' },
  outdated: { stopped: 'unknown' },
};

const after = (phase: Phase, finding: Finding): Phase =>
  TRANSITIONS[finding][phase] ?? TRANSITIONS[finding].otherwise ?? phase;

type Findings = Readonly<Record<'succeeded' | 'failed' | 'pending' | 'expired', Finding>>;

const findings = (succeeded: Finding, failed: Finding, pending: Finding, expired: Finding): Findings => ({
  succeeded,
  failed,
  pending,
  expired,
});

/** The findings of the operations other than monitors. A notification shows nothing, even if it fails. */
const OPERATIONS: ReadonlyMap<string, Findings> = new Map([
  ['start', findings('started', 'active', 'active', 'outdated')],
  ['stop', findings('stopped', 'active', 'nothing', 'nothing')],
  ['promote', findings('promoted', 'maybe-promoted', 'maybe-promoted', 'nothing')],
  ['demote', findings('started', 'undemoted', 'nothing', 'nothing')],
  ['migrate_to', findings('active', 'active', 'active', 'nothing')],
  ['migrate_from', findings('started', 'active', 'nothing', 'outdated')],
]);

/** The findings of a monitor that has not failed, by its exit code. Only a probe or a demotion disproves a promotion. */
const HEALTHY: ReadonlyMap<number | null, Finding> = new Map([
  [OCF.ok, 'active'],
  [OCF.notRunning, 'stopped'],
  [OCF.promoted, 'promoted'],
]);

/** True if the result of the operation can change the state. */
export const showsState = ({ operation }: OperationRecord): boolean =>
  operation === 'monitor' || OPERATIONS.has(operation);

export const isFoundOff = ({ status, exitCode }: OperationRecord): boolean =>
  status === 'done' && exitCode === OCF.notRunning;

/** An agent that lacks its software, or rejects the parameters, cannot have started the resource. */
export const isRefusedProbe = (record: OperationRecord): boolean =>
  judgeResult(record) === 'cannot-run' ||
  (isProbe(record) && record.status === 'done' && record.exitCode === OCF.invalidParameter);

/** An expiry ends the other responses, but a restart or demotion that is still due takes place anyway. */
const isInEffect = ({ record, onFail, hasExpired }: Failure): boolean =>
  !hasExpired || ((onFail === 'restart' || onFail === 'demote') && !isProbe(record) && record.operation !== 'start');

function findingOf(result: Result, isManaged: boolean): Finding {
  const { record, failure } = result;
  if (record.status === 'cancelled') return 'nothing';
  // After an unexpected "not running", parts may be left until a stop. None follows for an unmanaged resource.
  if (failure && !isManaged && isFoundOff(record)) return 'stopped';
  if (record.operation === 'monitor') return findingOfMonitor(result);
  const row = OPERATIONS.get(record.operation);
  if (!row) return 'nothing';
  if (record.status === 'pending') return row.pending;
  if (!failure || failure.onFail === 'ignore') return row.succeeded;
  return isInEffect(failure) ? row.failed : row.expired;
}

function findingOfMonitor({ record, failure }: Result): Finding {
  const { status, expectedExitCode } = record;
  const exitCode = status === 'done' ? plainExitCode(record) : null;
  if (!failure) return isProbe(record) && exitCode === OCF.ok ? 'started' : (HEALTHY.get(exitCode) ?? 'nothing');
  if (!isInEffect(failure)) return isProbe(record) ? 'outdated' : 'nothing';
  if (isRefusedProbe(record)) return 'stopped';
  const wasPromoted = expectedExitCode === OCF.promoted && !isProbe(record);
  return wasPromoted || exitCode === OCF.promoted || exitCode === OCF.failedPromoted ? 'maybe-promoted' : 'active';
}

/** A CIB keeps only the latest one-time operation, so each of these also stands for the stop that came before it. */
const RECOVERING: ReadonlySet<string> = new Set(['stop', 'start', 'promote', 'migrate_from']);

/** True if a later result, which has succeeded or is ignored, ends the need to recover from the failure. */
function isRecoveredBy(later: OperationRecord, finding: Finding, { record, onFail, predatesProbe }: Failure): boolean {
  if (RECOVERING.has(later.operation)) return true;
  // A probe does not do the work of the operator whom a block waits for.
  if (isProbe(later) && predatesProbe && onFail === 'block') return false;
  if (finding === 'stopped' || (later.operation === record.operation && later.intervalMs === record.intervalMs))
    return true;
  if (onFail === 'ignore') return record.intervalMs === 0 || later.operation === 'demote';
  return onFail === 'demote' && later.operation === 'demote';
}

const ASSUMED = { Started: 'started', Promoted: 'promoted' } as const;
const UNKNOWN: InstanceState = { kind: 'unknown' };
export const STOPPED: InstanceState = { kind: 'stopped' };

/** Returns the state after `results`, which are ordered from earliest to latest. */
export function instanceState(
  results: readonly Result[],
  isManaged: boolean,
  assumedRole?: ResourceHistory['assumedRole'],
): InstanceState {
  let phase: Phase = assumedRole ? ASSUMED[assumedRole] : 'unknown';
  let open: readonly Failure[] = [];
  for (const result of results) {
    const { record, failure } = result;
    const finding = findingOf(result, isManaged);
    phase = after(phase, finding);
    const isFailure = failure !== null && finding !== 'stopped';
    const hasSucceeded = finding !== 'nothing' && record.status !== 'pending' && !isFailure;
    if (open.length > 0 && (hasSucceeded || (failure?.onFail === 'ignore' && record.operation !== 'monitor')))
      open = open.filter((each) => !isRecoveredBy(record, finding, each));
    if (isFailure && isInEffect(failure)) open = [...open, failure];
  }
  const failures = open.filter(({ onFail }) => onFail !== 'ignore');
  if (phase !== 'unknown' && phase !== 'stopped') {
    return failures.length > 0
      ? { kind: 'failed', level: phase, failures }
      : { kind: 'running', level: phase, ignored: open.at(-1) ?? null };
  }
  if (failures.length > 0) return { kind: 'failed', level: 'started', failures };
  return phase === 'stopped' ? STOPPED : UNKNOWN;
}
