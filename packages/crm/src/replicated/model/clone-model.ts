/** Translates the options of a clone into the scheduler's settings. */

import { type CloneConfiguration, databaseNamed, instanceCount } from '@nyx/config';
import type { Settings } from '@nyx/scheduler';
import { keepsDatabaseRecords } from '../rules/database-copies.ts';
import type { ConfiguredState } from '../state/cluster-state.ts';

/**
 * Whether the clone gets notifications. Unless `notify` is set, it does if one of its agents advertises `notify`.
 * Only the database agents of feature level 1 read them. The drivers ignore them, and each round would delay a failover.
 */
export function isNotified(
  { state, configuration }: ConfiguredState,
  { id, notify, copied }: CloneConfiguration,
): boolean {
  if (copied.kind !== 'group' && databaseNamed(configuration, id) && keepsDatabaseRecords(state)) return false;
  if (notify !== null) return notify;
  const primitives = copied.kind === 'group' ? copied.members : [copied];
  return primitives.some(({ agent }) => state.agents[agent]?.operations.some(({ name }) => name === 'notify'));
}

export function cloneOptions({ state, configuration }: ConfiguredState, clone: CloneConfiguration): Settings {
  const { perNode, minimum, unique, interleave, ordered, promotion } = clone;
  return {
    instances: instanceCount(configuration, clone),
    perNode,
    ...(minimum > 0 && { minimum }),
    unique,
    interleave,
    ordered,
    notify: isNotified({ state, configuration }, clone),
    ...(promotion && { promotable: true, promoted: promotion.maximum, promotedPerNode: promotion.perNode }),
    ...(promotion?.hasScores === false && { hasPromotionScores: false }),
  };
}
