/**
 * Applies `on-fail: ignore`. An ignored failure is listed in the status, but does not count toward the migration
 * threshold.
 *
 * Nyx never runs a resource twice, so it does not take an ignored stop or demotion on trust: before it starts or promotes
 * the resource elsewhere, a probe must confirm the result (`unconfirmedInstances` in `safety.ts`). If the probe
 * shows that the operation had no effect and the operation then fails again, ignoring it would repeat both without end.
 * That second failure counts, and the policy gives way to one that ends the attempts.
 */

import type { ClusterConfiguration } from '@nyx/config';
import type { OnFail, OperationModel, OperationRecord } from '@nyx/scheduler';
import { OCF } from '@nyx/scheduler/replay';
import { type Instance, isVerifiedByProbe } from '../state/instance.ts';
import { onFailOf } from './operation-settings.ts';

/** The policy that replaces `ignore`. The operator asked for no fencing, so a stop blocks. */
const FALLBACKS: Readonly<Partial<Record<string, OnFail>>> = { stop: 'block', demote: 'restart' };

const PROMOTED_CODES: readonly number[] = [OCF.promoted, OCF.failedPromoted, OCF.degradedPromoted];

type Result = Pick<OperationRecord, 'operation' | 'intervalMs' | 'exitCode'>;

/** Whether a failure of the operation is ignored. */
export function isIgnored(
  configuration: ClusterConfiguration | null,
  { resource, failures }: Instance,
  { operation, intervalMs }: Result,
): boolean {
  const onFail = configuration && onFailOf(configuration, resource, { operation, intervalMs });
  const isRepeated = failures.some(({ latest, predatesProbe }) => latest.operation === operation && predatesProbe);
  return onFail === 'ignore' && !(isRepeated && isVerifiedByProbe(operation));
}

/**
 * Whether an ignored failure leaves the instance in the state `started`. Otherwise a monitor that always fails would put
 * the role in doubt after every probe, and each doubt would cause another probe.
 */
export const leavesUnpromoted = ({ state }: Instance, { intervalMs, exitCode }: Result): boolean =>
  state === 'started' && intervalMs > 0 && !PROMOTED_CODES.includes(exitCode);

/** Notes that an ignored stop or demotion has had its effect, so that its next failure is ignored too. */
export function noteVerifiedEffect(instance: Instance): void {
  const isVerified = ({ latest, count, predatesProbe }: Instance['failures'][number]): boolean =>
    predatesProbe &&
    count === 0 &&
    (instance.state === 'stopped' || (latest.operation === 'demote' && instance.state === 'started'));
  if (!instance.failures.some(isVerified)) return;
  instance.failures = instance.failures.map((each) => (isVerified(each) ? { ...each, predatesProbe: false } : each));
}

/** Returns the operations of a resource without `ignore` where one of its instances has a failure that counted. */
export const withoutFutileIgnores = <Operation extends OperationModel>(
  operations: readonly Operation[],
  instances: () => readonly Instance[],
): readonly Operation[] =>
  operations.map((each) => {
    const onFail = each.onFail === 'ignore' ? FALLBACKS[each.name] : undefined;
    const hasCounted = ({ failures }: Instance): boolean =>
      failures.some(({ latest, count }) => latest.operation === each.name && count > 0);
    return onFail && instances().some(hasCounted) ? { ...each, onFail } : each;
  });
