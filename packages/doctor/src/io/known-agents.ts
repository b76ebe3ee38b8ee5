/** What the checks of a configuration are told of this host's agents. */
import type { AgentCatalogue } from '@nyx/agents/contract';
import type { AgentDescription, KnownAgents } from '@nyx/crm/configuration';
import { isNyxError, listedAgents } from '@nyx/foundation';

/** What this host's agents ask for. Only those that are installed are asked, however many names there are. */
export const agentsBy =
  (catalogue: AgentCatalogue) =>
  async (names: readonly string[]): Promise<KnownAgents> => {
    const [resourceAgents, fenceAgents] = await Promise.all([
      catalogue.listResourceAgents(),
      catalogue.listFenceAgents(),
    ]);
    const installed = new Set([...resourceAgents, ...fenceAgents]);
    const descriptions = new Map<string, AgentDescription>();
    for (const agent of names.filter((name) => listedAgents(name).some((listed) => installed.has(listed)))) {
      const metadata = await catalogue.metadata(agent);
      if (isNyxError(metadata)) continue;
      // Units and init scripts say it themselves.
      const isProgram = /^(ocf:|fence_)/.test(agent);
      descriptions.set(agent, isProgram ? { ...metadata, ...(await catalogue.surroundings(agent)) } : metadata);
    }
    return { resourceAgents, fenceAgents, descriptions };
  };
