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
export function cloneAttributes({ state, configuration }: ConfiguredState, clone: CloneConfiguration): MetaAttributes {
  const { minimum, promotion } = clone;
  const byOption: Record<Exclude<keyof CloneConfiguration, 'kind' | 'id' | 'copied' | 'meta'>, MetaAttributes> = {
    instances: { 'clone-max': String(instanceCount(configuration, clone)) },
    perNode: { 'clone-node-max': String(clone.perNode) },
    minimum: minimum === 0 ? {} : { 'clone-min': String(minimum) },
    unique: { 'globally-unique': String(clone.unique) },
    interleave: { interleave: String(clone.interleave) },
    ordered: { ordered: String(clone.ordered) },
    notify: { notify: String(isNotified(state, clone)) },
    promotion:
      promotion === null
        ? {}
        : {
            promotable: 'true',
            'promoted-max': String(promotion.maximum),
            'promoted-node-max': String(promotion.perNode),
            ...(!promotion.hasScores && { 'promotion-scores': 'false' }),
          },
  };
  return Object.assign({}, ...Object.values(byOption));
}
