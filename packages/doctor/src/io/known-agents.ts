/** Provides the metadata of this host's agents for configuration validation. */
import type { AgentCatalogue } from '@nyx/agents/contract';
import type { AgentDescription, KnownAgents } from '@nyx/config';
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
      // The metadata of a systemd unit or init script has its own `disableCommand`.
      descriptions.set(agent, { ...(await catalogue.hostState(agent)), ...metadata });
    }
    const installCommands = new Map<string, string>();
    for (const agent of names.filter((name) => !installed.has(name))) {
      const command = await catalogue.installCommand(agent, resourceAgents);
      if (command !== null) installCommands.set(agent, command);
    }
    return { resourceAgents, fenceAgents, descriptions, installCommands };
  };
