/** Provides the metadata of this host's agents for configuration validation. */
import type { AgentCatalogue } from '@nyx/agents/contract';
import type { AgentDescription, KnownAgents } from '@nyx/crm/configuration';
import { isNyxError, listedAgents } from '@nyx/foundation';

/**
 * Returns a function that loads the metadata of the named agents. Only installed agents are run, regardless of how many
 * names are passed.
 */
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
      // Query the host state separately only for OCF and fence agents. The metadata of systemd units and init scripts
      // already includes it.
      const isProgram = /^(ocf:|fence_)/.test(agent);
      descriptions.set(agent, isProgram ? { ...metadata, ...(await catalogue.hostState(agent)) } : metadata);
    }
    const installCommands = new Map<string, string>();
    for (const agent of names.filter((name) => !installed.has(name))) {
      const command = await catalogue.installCommand(agent, resourceAgents);
      if (command !== null) installCommands.set(agent, command);
    }
    return { resourceAgents, fenceAgents, descriptions, installCommands };
  };
