/**
 * Keeps the replicated copy of the agents' metadata, from which plans take default timeouts and monitors.
 *
 * A node reads an agent's metadata when the configuration first names the agent, and again with every probe. The latest
 * reading wins. A node that lacks the agent never erases the metadata that another node has read.
 */
import type { MessageOf } from '../../messages/messages.ts';
import type { ClusterState } from '../../state/cluster-state.ts';
import type { ApplyContext } from '../context.ts';

type Metadata = Readonly<ClusterState['agents']>;

/** Returns the entries of `read` that would change the replicated state. Sending the others would only cause a new plan. */
export function changedMetadata({ agents }: ClusterState, read: Metadata): Metadata {
  const changed = Object.entries(read).filter(([agent, metadata]) =>
    metadata === null ? agents[agent] === undefined : JSON.stringify(metadata) !== JSON.stringify(agents[agent]),
  );
  return Object.fromEntries(changed);
}

export function applyDescribed({ state }: ApplyContext, described: MessageOf<'described'>): void {
  for (const [agent, metadata] of Object.entries(described.agents)) {
    state.agents[agent] = metadata ?? state.agents[agent] ?? null;
  }
}
