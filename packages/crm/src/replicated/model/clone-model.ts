/** Translates the options of a clone into the scheduler's settings. */

import { type CloneConfiguration, instanceCount } from '@nyx/config';
import type { Settings } from '@nyx/scheduler';
import type { ClusterState, ConfiguredState } from '../state/cluster-state.ts';

/** Whether the clone gets notifications. Unless `notify` is set, it does if one of its agents advertises `notify`. */
export function isNotified({ agents }: ClusterState, { notify, copied }: CloneConfiguration): boolean {
  if (notify !== null) return notify;
  const primitives = copied.kind === 'group' ? copied.members : [copied];
  return primitives.some(({ agent }) => agents[agent]?.operations.some(({ name }) => name === 'notify'));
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
    notify: isNotified(state, clone),
    ...(promotion && { promotable: true, promoted: promotion.maximum, promotedPerNode: promotion.perNode }),
    ...(promotion?.hasScores === false && { hasPromotionScores: false }),
  };
}
