/** Decides which bans a retry may waive: those that only follow from failures which Nyx recovers from by itself. */

import {
  allowsRetry,
  type ClusterConfiguration,
  conditionalSettings,
  type PlacedPrimitive,
  primitiveOf,
  SCORE_INFINITY,
} from '@nyx/config';
import { isHardError, ON_FAIL_POLICIES } from '@nyx/scheduler/replay';
import { type ConfiguredState, isNodeOnline } from '../state/cluster-state.ts';
import { hasFailedStop } from '../state/failures.ts';
import type { Instance } from '../state/instance.ts';
import { operationModels } from './operation-settings.ts';

/** The primitive's settings, and those that replace them at certain times. */
export const settingsOf = (configuration: ClusterConfiguration, placed: PlacedPrimitive) => [
  placed.meta,
  ...conditionalSettings(configuration, placed).map(({ settings }) => settings),
];

/** Whether a hard error or the fail count bans the instance from its node, unless that is waived. */
export function isBanned(configuration: ClusterConfiguration, { resource, failures, history }: Instance): boolean {
  if (history.some(isHardError)) return true;
  const total = failures.reduce((sum, { count }) => sum + count, 0);
  const placed = total > 0 && primitiveOf(configuration, resource);
  if (!placed) return false;
  return settingsOf(configuration, placed).some(
    ({ migrationThreshold }) => total >= (migrationThreshold ?? SCORE_INFINITY),
  );
}

/** Whether the instance has failures that may ban it from its node, and a retry may waive all of them. */
export function isWaivable({ state, configuration }: ConfiguredState, instance: Instance): boolean {
  const { failures, history, pending, node } = instance;
  if (instance.state === 'started' || instance.state === 'promoted' || pending.length > 0) return false;
  if (!failures.some(({ count, isWaived }) => count > 0 && !isWaived) && !history.some(isHardError)) return false;
  const placed = primitiveOf(configuration, instance.resource);
  if (!placed || !allowsRetry(configuration, placed)) return false;
  if (!isNodeOnline(state, node) || hasFailedStop(instance)) return false;
  const operations = operationModels(configuration, placed, null);
  return failures.every(({ count, latest: { operation, intervalMs } }) => {
    if (operation === 'stop') return count === 0;
    const own = operations.find((each) => each.name === operation && each.intervalMs === intervalMs)?.onFail;
    // A demotion without a policy inherits that of the promoted role's monitor.
    const inherited = operations.find(({ role, onFail }) => operation === 'demote' && role === 'Promoted' && onFail);
    return ON_FAIL_POLICIES[own ?? inherited?.onFail ?? 'restart'].allowsRetry;
  });
}
