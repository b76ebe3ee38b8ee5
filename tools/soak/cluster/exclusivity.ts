/** Finds resources that ran on two nodes at once in an agents' log. The history checker judges only their order. */
import type { HistoryEntry } from '@nyx/simulator/history';

export interface Duplicate {
  readonly atMs: number;
  readonly message: string;
}

/**
 * Returns each start that began while the resource could be running on another node: from the beginning of a start there,
 * until a successful stop or a power loss. For the resource `promotable`, the same applies to promotions instead.
 */
export function findDuplicates(entries: readonly HistoryEntry[], promotable: string): readonly Duplicate[] {
  const holders = new Map<string, Set<string>>();
  const duplicates: Duplicate[] = [];
  for (const entry of entries) {
    if (entry.type === 'node-lost') for (const nodes of holders.values()) nodes.delete(entry.node);
    if (entry.type !== 'begin' && entry.type !== 'end') continue;
    const { resource, node, operation, atMs } = entry;
    const nodes = holders.get(resource) ?? new Set();
    holders.set(resource, nodes);
    if (entry.type === 'end') {
      if (entry.exitCode === 0 && (operation === 'stop' || operation === 'demote')) nodes.delete(node);
    } else if (operation === (resource === promotable ? 'promote' : 'start')) {
      const other = [...nodes].find((each) => each !== node);
      if (other)
        duplicates.push({ atMs, message: `the ${operation} of ${resource} on ${node} began while ${other} had it` });
      nodes.add(node);
    }
  }
  return duplicates;
}
