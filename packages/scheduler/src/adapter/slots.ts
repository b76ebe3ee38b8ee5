/** Describes the primitives of the working state as slots. */

import { assert } from '@nyx/foundation';
import type { CloneSettings, Slot } from '../compile/slot.ts';
import { type Cluster, type Node, type Resource, topOf } from '../state/cluster.ts';
import { metaFlag } from '../state/meta.ts';

const MULTIPLE_ACTIVE = {
  stop_start: 'stop-start',
  stop_unexpected: 'stop-unexpected',
  stop_only: 'stop-only',
  block: 'block',
} as const;

export function slotsOf(cluster: Cluster, primitives: readonly Resource[]): readonly Slot[] {
  const clones = new Map(cluster.resources.map((top) => [top, cloneSettingsOf(top)]));
  return primitives.map((resource): Slot => {
    const { id, baseId, model: primitive, meta, parent } = resource;
    assert(primitive !== null, 'a primitive has a definition');
    const clone = clones.get(topOf(resource));
    return {
      id,
      primitive,
      meta,
      group: parent?.kind === 'group' ? parent.baseId : null,
      instance: clone ? { clone, number: Number(id.slice(baseId.length + 1)) } : null,
      requires: requirementOf(resource),
      ignoresLostNodes: resource.ignoresLostNodes,
      control: resource.maintenance ? 'maintenance' : resource.isUnmanaged ? 'unmanaged' : 'managed',
      multipleActive: MULTIPLE_ACTIVE[resource.multipleActive],
      allowsLiveMigration: metaFlag(meta, 'allow-migrate', false),
      utilization: resource.utilization,
      discoverableOn: new Set(cluster.nodes.filter((node) => isDiscoverable(resource, node)).map(({ name }) => name)),
      isRemoved: resource.removed,
    };
  });
}

const cloneSettingsOf = ({ id, clone, unique, notify }: Resource): CloneSettings | null =>
  clone && {
    id,
    isPromotable: clone.promotable,
    isUnique: unique,
    isOrdered: clone.ordered,
    isInterleaved: clone.interleave,
    notifies: notify,
    minimum: clone.min,
  };

function requirementOf({ needsUnfencing, needsFencing, needsQuorum }: Resource): Slot['requires'] {
  if (needsUnfencing) return 'unfencing';
  if (needsFencing) return 'fencing';
  return needsQuorum ? 'quorum' : 'nothing';
}

function isDiscoverable(resource: Resource, node: Node): boolean {
  const setting = resource.scores.get(node)?.probe ?? 'always';
  return setting === 'exclusive' || (setting === 'always' && !resource.exclusiveDiscovery);
}
