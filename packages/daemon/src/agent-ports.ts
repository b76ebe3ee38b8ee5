/** Adapts the agents package to the interfaces that the resource manager expects. Neither package imports the other. */
import type { AgentCatalogue as NodeCatalogue } from '@nyx/agents';
import type { DescribeAgent } from '@nyx/crm';
import { isNyxError } from '@nyx/foundation';

/**
 * Returns a function that looks up the action defaults (timeouts, intervals) in an agent's metadata. That function
 * returns null if the agent is missing or its metadata is unreadable.
 */
export function describeAgentBy(catalogue: NodeCatalogue): DescribeAgent {
  return async (agent) => {
    const metadata = await catalogue.metadata(agent);
    if (isNyxError(metadata)) return null;
    const operations = metadata.actions.map(({ name, timeoutMs, intervalMs, depth, role }) => ({
      name,
      timeoutMs,
      intervalMs,
      depth,
      role,
    }));
    return { agent, operations };
  };
}
