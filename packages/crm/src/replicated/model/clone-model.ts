/** Translates the settings of a clone into the scheduler's meta attributes. */

import { type CloneConfiguration, instanceCount } from '@nyx/config';
import type { MetaAttributes } from '@nyx/scheduler';
import type { ClusterState, ConfiguredState } from '../state/cluster-state.ts';

/** Whether the clone gets notifications. Unless `notify` is set, it does if one of its agents advertises `notify`. */
export function isNotified({ agents }: ClusterState, { notify, copied }: CloneConfiguration): boolean {
  if (notify !== null) return notify;
  const primitives = copied.kind === 'group' ? copied.members : [copied];
  return primitives.some(({ agent }) => agents[agent]?.operations.some(({ name }) => name === 'notify'));
}

/** Returns the clone-specific meta attributes, such as `clone-max`. */
export const cloneAttributes = (
  { state, configuration }: ConfiguredState,
  clone: CloneConfiguration,
): MetaAttributes => ({
  'clone-max': String(instanceCount(configuration, clone)),
  'clone-node-max': String(clone.perNode),
  ...(clone.minimum === 0 ? {} : { 'clone-min': String(clone.minimum) }),
  'globally-unique': String(clone.unique),
  interleave: String(clone.interleave),
  ordered: String(clone.ordered),
  notify: String(isNotified(state, clone)),
  ...(clone.promotion === null
    ? {}
    : {
        promotable: 'true',
        'promoted-max': String(clone.promotion.maximum),
        'promoted-node-max': String(clone.promotion.perNode),
      }),
});
