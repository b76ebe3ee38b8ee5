/** Decides which configuration versions the lineage keeps. */
import { type ClusterState, LINEAGE_MAX, versionOf } from '../../state/cluster-state.ts';

/** A node's own head differs from its `storedVersion` by the proposals that were pending when it left. */
const PENDING_MARGIN = 16;

/** Records that these nodes have the current version on disk. A node without such a record starts with this version too. */
export function noteStoredVersion(state: ClusterState, names: readonly string[]): void {
  for (const node of state.nodes) {
    if (node.storedVersion === undefined || names.includes(node.name)) node.storedVersion = versionOf(state);
  }
}

/** Drops old versions, except those that prove that a returning node is only behind. */
export function trimLineage(state: ClusterState): void {
  const stored = state.nodes.flatMap((node) => node.storedVersion ?? []);
  state.committed.lineage = state.committed.lineage.filter(
    ({ sequence }, index, all) =>
      index >= all.length - LINEAGE_MAX || stored.some((version) => Math.abs(version - sequence) <= PENDING_MARGIN),
  );
}
