/**
 * Joins the agents of this node to what the resource manager asks of them: the two packages do not
 * know each other, and their shapes meet here.
 */
import type { AgentCatalogue as NodeCatalogue } from '@nyx/agents';
import type { DescribeAgent } from '@nyx/crm';
import { isNyxError } from '@nyx/foundation';

/** What an agent advises for its actions; null where it is missing or its metadata cannot be read. */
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
