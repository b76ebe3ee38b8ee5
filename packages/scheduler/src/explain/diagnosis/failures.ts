/** Explains resource failures: the node, the fail count and the agent's exit reason. */

import { listed, t } from '@nyx/foundation';
import { isProbe, judgeResult, NEEDS_COPY, OCF } from '../../history/result-meaning.ts';
import { resultWords } from '../../history/result-words.ts';
import type { OperationRecord, ResourceHistory } from '../../model/history.ts';
import { stripInstance } from '../../model/names.ts';
import { INFINITY } from '../../model/score.ts';
import { entriesOf } from '../../plan/lookups.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { momentWords, operationWords } from '../words.ts';
import { type Cause, mergeCauses, plainCause, remedy } from './cause.ts';
import type { PlanIndex } from './plan-index.ts';

export interface NodeFailure {
  /** The configured resource ID, without an instance number. */
  readonly resource: string;
  readonly node: string;
  /** The resource's fail count on the node; 0 if the failure did not increase it. */
  readonly count: number;
  /** The most recent failed operation in the history. */
  readonly last: OperationRecord | null;
}

const allRecordsOf = ({ earlierFailures = [], operations }: ResourceHistory): readonly OperationRecord[] => [
  ...earlierFailures,
  ...operations,
];

const isBad = (record: OperationRecord): boolean => ['failed', 'cannot-run'].includes(judgeResult(record));

/** Returns the failures of a primitive on a node, or `null` if none is recorded. */
export function failureOn({ model }: PlanIndex, resource: string, node: string): NodeFailure | null {
  const base = stripInstance(resource);
  const isOwn = (entry: { readonly node: string }): boolean => entry.node === node;
  const records = entriesOf(model.history, base).filter(isOwn).flatMap(allRecordsOf).filter(isBad);
  const last = records.toSorted((left, right) => right.callId - left.callId)[0] ?? null;
  const count = entriesOf(model.failCounts, base)
    .filter(isOwn)
    .reduce((sum, each) => Math.min(INFINITY, sum + each.count), 0);
  return last === null && count === 0 ? null : { resource: base, node, count, last };
}

/** Describes a failure, for example `web failed 3 times on alpha (monitor: not running, "port 80 is in use")`. */
export function failureWords({ resource, node, count, last }: NodeFailure): string {
  const isRepeated = count > 1 && count < INFINITY;
  if (!last) return isRepeated ? t`${resource} failed ${count} times on ${node}` : t`${resource} failed on ${node}`;
  const [operation, result] = [operationWords(last.operation), resultWords(last)];
  return isRepeated
    ? t`${resource} failed ${count} times on ${node} (${operation}: ${result})`
    : t`${resource} failed on ${node} (${operation}: ${result})`;
}

/** Returns a failure as a cause. The remedy is to fix the problem first and then clear the failure. */
export const failureCause = (failure: NodeFailure): Cause =>
  plainCause(failureWords(failure), {
    remedy: remedy({
      instructions: t`fix the cause of the ${failure.resource} failure (see \`nyxctl logs ${failure.resource} --node ${failure.node}\`), then clear the failure`,
      command: `cleanup ${failure.resource}`,
      assumption: `cleanup ${failure.resource}`,
    }),
  });

/** Explains the ban that a failed promotion leaves once its replica has been restarted. */
export const failedPromotionCause = (failure: NodeFailure): Cause => ({
  ...failureCause(failure),
  isYieldingBan: true,
  say: () =>
    t`${failureWords(failure)}, so its promotion is banned there, except if no other node can run the service, and for one attempt after each new fault of the active node`,
});

/** Like {@link failureCause}, with a warning if an attempt or the cleanup could start the resource on damaged data. */
function banCause({ model }: PlanIndex, failure: NodeFailure): Cause {
  const cause = failureCause(failure);
  if (entriesOf(model.staleReplicas ?? [], failure.resource).some(({ node }) => node === failure.node)) {
    const instructions = t`start the last primary first, because a cleanup could promote the outdated replica on ${failure.node}`;
    return { ...cause, remedy: remedy({ instructions, command: 'status' }) };
  }
  if (failure.last?.exitCode === NEEDS_COPY) {
    const instructions = t`take the next step that the status shows for ${failure.resource}`;
    return { ...cause, remedy: remedy({ instructions, command: 'status' }) };
  }
  const isAtRisk =
    entriesOf(model.retries ?? [], failure.resource).length > 0 || model.withoutRetry?.includes(failure.resource);
  if (!isAtRisk || !cause.remedy?.instructions) return cause;
  const instructions = t`${cause.remedy.instructions}. Check the data first, and work on it only in maintenance mode`;
  return { ...cause, remedy: { ...cause.remedy, instructions } };
}

/** Appends the time until the next attempt to `text`, or returns `null` if the resource is not retried on the node. */
function withNextAttempt({ model }: PlanIndex, { resource, node }: NodeFailure, text: string): string | null {
  const [retry] = entriesOf(model.retries ?? [], resource);
  if (!retry || retry.untriedOn.includes(node)) return null;
  return t`${text}; the next attempt is in ${Math.max(0, Math.ceil((retry.atMs - model.nowMs) / 1000))} s`;
}

const withRetrySetting = ({ model }: PlanIndex, resource: string, text: string): string =>
  model.withoutRetry?.includes(resource) ? t`${text}, and its retries are off` : text;

/** Explains that a primitive is banned from a node because its fail count reached the migration threshold. */
export function tooManyFailures(lookup: PlanIndex, failure: NodeFailure): Cause {
  const { resource, node, count } = failure;
  const { migrationThreshold: threshold, failureTimeoutMs: timeoutMs } = lookup.settings(resource);
  const counts = entriesOf(lookup.model.failCounts, resource).filter((each) => each.node === node);
  const last = counts.reduce((latest, { lastFailureMs }) => Math.max(latest, lastFailureMs), 0);
  const failed = withRetrySetting(
    lookup,
    resource,
    threshold !== null && count < INFINITY
      ? t`${failureWords(failure)}, migration-threshold is ${threshold}`
      : failureWords(failure),
  );
  return {
    ...banCause(lookup, failure),
    say: () =>
      withNextAttempt(lookup, failure, failed) ??
      (timeoutMs !== null && last > 0
        ? t`${failed}, so it is banned from that node until ${momentWords(last + timeoutMs)} (failure-timeout)`
        : counts.some(({ isExpirySuspended }) => isExpirySuspended)
          ? t`${failed}, so it is banned from that node (failure-timeout is suspended until the whole service runs and its retries have ended)`
          : t`${failed}, so it is banned from that node until a cleanup`),
  };
}

/** Returns failures of operations with `on-fail=stop`. Such a failure on any node bans the primitive from all nodes. */
function stoppedByFailure(lookup: PlanIndex, resource: string): readonly Cause[] {
  const [own] = lookup.lineage(resource);
  const stopping = own?.kind === 'primitive' ? own.operations.filter(({ onFail }) => onFail === 'stop') : [];
  return stopping.flatMap(({ name, intervalMs }) =>
    entriesOf(lookup.model.history, stripInstance(resource))
      .filter((entry) =>
        allRecordsOf(entry).some((each) => each.operation === name && each.intervalMs === intervalMs && isBad(each)),
      )
      .flatMap(({ node }) => failureOn(lookup, resource, node) ?? [])
      .map((failure) => ({
        ...failureCause(failure),
        say: () => t`${failureWords(failure)}, and its ${name} operation has on-fail=stop`,
      })),
  );
}

/** Returns the failures that ban the resource from the node: its own, or those of another member of the same clone. */
export function failuresBehind(lookup: PlanIndex, member: ResourceAssignment, node: string): readonly Cause[] {
  const stopped = stoppedByFailure(lookup, member.resource);
  if (stopped.length > 0) return mergeCauses(stopped);
  const own = failureOn(lookup, member.resource, node);
  const all = own ? [own] : lookup.members(member.top).map(({ resource }) => failureOn(lookup, resource, node));
  return mergeCauses(all.flatMap((failure) => (failure ? banOfNode(lookup, failure) : [])));
}

/** Descriptions of the OCF exit codes that ban a resource from the node regardless of its fail count (hard errors). */
const LACKS: Readonly<Record<number, () => string>> = {
  [OCF.invalidParameter]: () => t`the resource's parameters are invalid on that node`,
  [OCF.unimplemented]: () => t`the agent does not implement the operation`,
  [OCF.insufficientPrivileges]: () => t`the agent has insufficient privileges`,
  [OCF.notInstalled]: () => t`a required program or configuration file is missing or invalid`,
  [OCF.notConfigured]: () => t`its agent reports a configuration error`,
};

function banOfNode(lookup: PlanIndex, failure: NodeFailure): readonly Cause[] {
  const { resource, node, count, last } = failure;
  const lack = last && LACKS[last.status === 'not-installed' ? OCF.notInstalled : last.exitCode];
  if (!lack) return count > 0 ? [tooManyFailures(lookup, failure)] : [];
  const how = t`${operationWords(isProbe(last) ? 'probe' : last.operation)}: ${resultWords(last)}`;
  const say = (nodes: readonly string[]): string => {
    const text = t`${resource} cannot run on ${listed(nodes)}: ${lack()} (${how})`;
    return withNextAttempt(lookup, failure, text) ?? withRetrySetting(lookup, resource, text);
  };
  return [{ ...banCause(lookup, failure), key: say([]), nodes: [node], say }];
}
