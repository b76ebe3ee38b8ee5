/** Tells the scheduler whose placement rests on attributes that a running operation has changed (`member/writer-watch.ts`). */

import type { ClusterModel } from '@nyx/scheduler';
import type { AttributeChange } from '../replicated/messages/messages.ts';

type Attribute = Pick<AttributeChange, 'scope' | 'name'>;

export interface Writer {
  readonly node: string;
  readonly resource: string;
  readonly attributes: readonly Attribute[];
}

const SCORE_PREFIX = 'master-';

export function withUnfinishedWrites(model: ClusterModel, writers: readonly Writer[] = []): ClusterModel {
  if (writers.length === 0) return model;
  const unfinishedWrites = writers.map(({ node, resource, attributes }) => ({
    node,
    resource,
    concerns: attributes.flatMap((each) => placedBy(model, each)),
  }));
  return { ...model, unfinishedWrites };
}

/** Returns the resources whose placement reads the attribute. */
function placedBy({ resources, constraints, options }: ClusterModel, { scope, name }: Attribute): readonly string[] {
  const all = (areAffected: boolean): readonly string[] => (areAffected ? resources.map(({ id }) => id) : []);
  if (scope === 'ban') return [name];
  if (scope === 'capacity' || scope === 'utilization') return all(options.placementStrategy !== 'default');
  if (scope !== 'permanent' && scope !== 'transient') return [];
  return [
    ...all(name.startsWith('#health') && options.nodeHealthStrategy !== 'none'),
    ...(name.startsWith(SCORE_PREFIX) ? [name.slice(SCORE_PREFIX.length)] : []),
    ...constraints.locations.flatMap(({ resource, rules = [] }) =>
      JSON.stringify(rules).includes(JSON.stringify(name)) ? resource : [],
    ),
    ...constraints.colocations.flatMap(({ dependent, nodeAttribute }) => (nodeAttribute === name ? dependent : [])),
  ];
}
