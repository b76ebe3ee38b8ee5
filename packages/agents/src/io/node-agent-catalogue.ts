/** Lists the agents on this host, reads their metadata, and validates parameters against it. */
import { marked, NyxError, nearestWord, parseAgentName, t } from '@nyx/foundation';
import { BUILTIN_AGENTS, BUILTIN_REPLACEMENTS } from '../builtin/builtin-agents.ts';
import type { AgentCatalogue, AgentHostState, HostUnit } from '../contract.ts';
import type { AgentMetadata } from '../core/agent-metadata.ts';
import { agentInstallCommand, type Distribution, distributionOf } from '../core/agent-packages.ts';
import { hostNeeds } from '../core/host-needs.ts';
import { DATABASE_DRIVERS } from '../database/drivers.ts';
import {
  findFenceAgent,
  findOcfAgent,
  hasProgram,
  listFenceAgents,
  listOcfAgents,
  readOsRelease,
} from './agent-files.ts';
import type { HostServices } from './host-services.ts';
import type { MetadataReader } from './metadata-reader.ts';

const hostDistribution = async (): Promise<Distribution> => distributionOf(await readOsRelease());

export class NodeAgentCatalogue implements AgentCatalogue {
  readonly #ocfRoots: readonly string[];
  readonly #fencePath: readonly string[];
  readonly #reader: MetadataReader;
  readonly #services: HostServices;

  constructor(
    ocfRoots: readonly string[],
    fencePath: readonly string[],
    reader: MetadataReader,
    services: HostServices,
  ) {
    this.#ocfRoots = ocfRoots;
    this.#fencePath = fencePath;
    this.#reader = reader;
    this.#services = services;
  }

  async listResourceAgents(): Promise<readonly string[]> {
    const [programs, services] = await Promise.all([listOcfAgents(this.#ocfRoots), this.#services.list()]);
    return [...new Set([...programs, ...BUILTIN_AGENTS.keys(), ...DATABASE_DRIVERS.keys(), ...services])].sort();
  }

  listFenceAgents(): Promise<readonly string[]> {
    return listFenceAgents(this.#fencePath);
  }

  async metadata(agent: string): Promise<AgentMetadata | NyxError> {
    const name = parseAgentName(agent);
    if (name instanceof NyxError) return this.#withNearest(agent, name);
    const builtin = BUILTIN_AGENTS.get(agent) ?? DATABASE_DRIVERS.get(agent);
    if (builtin) return builtin.metadata;
    if (name.class !== 'ocf' && name.class !== 'fence') {
      const metadata = await this.#services.metadata(agent);
      const isMissing = metadata instanceof NyxError && metadata.code === 'NYX_AGENT_NOT_INSTALLED';
      return isMissing ? this.#withNearest(agent, metadata) : metadata;
    }
    const file = await (name.class === 'ocf'
      ? findOcfAgent(this.#ocfRoots, name.provider, name.type)
      : findFenceAgent(this.#fencePath, name.type));
    return 'missing' in file ? this.#unknown(agent, file.missing) : this.#reader.read(agent, file);
  }

  units(...names: readonly string[]): Promise<readonly HostUnit[] | null> {
    return this.#services.units(names);
  }

  async hostState(agent: string): Promise<AgentHostState> {
    const { units, programs } = hostNeeds(agent);
    const hasDebianNames = (await hostDistribution()) !== 'other';
    const isThere = await Promise.all(programs.map(({ program }) => hasProgram(program)));
    const enabled = (await this.#services.units(units))?.filter(({ isEnabled }) => isEnabled) ?? [];
    return {
      missingPrograms: programs
        .filter((_, index) => !isThere[index])
        .map((each) => (hasDebianNames ? each : { ...each, package: null })),
      hazards: await this.#services.hazards(agent),
      isBuiltIn: BUILTIN_REPLACEMENTS.has(agent),
      disableCommand: enabled.length === 0 ? null : `systemctl disable ${enabled.map(({ unit }) => unit).join(' ')}`,
    };
  }

  async installCommand(agent: string, installed: readonly string[]): Promise<string | null> {
    return agentInstallCommand(agent, await hostDistribution(), installed);
  }

  async #unknown(agent: string, message: string): Promise<NyxError> {
    return this.#withNearest(agent, new NyxError('NYX_AGENT_NOT_INSTALLED', message, { data: { agent } }));
  }

  /** Returns the same error with a remedy that suggests a similarly named agent or the package to install. */
  async #withNearest(agent: string, error: NyxError): Promise<NyxError> {
    const isFenceAgent = agent.startsWith('fence_');
    const known = isFenceAgent ? await this.listFenceAgents() : await this.listResourceAgents();
    const nearest = nearestAgent(agent, known);
    const command = await this.installCommand(agent, known);
    const remedy = command
      ? marked`Run: [[${command}]]`
      : nearest
        ? t`Did you mean ${nearest}? Otherwise install the package that contains ${agent}.`
        : error.remedy;
    return new NyxError(error.code, error.message, { data: { ...error.data, nearest }, remedy });
  }
}

/**
 * Returns the known agent whose name is closest to `agent`. Compares the agent type first, because users often omit the
 * provider.
 */
function nearestAgent(agent: string, known: readonly string[]): string | null {
  const typeOf = (name: string): string => name.split(':').at(-1) ?? name;
  const type = nearestWord(typeOf(agent), known.map(typeOf));
  const named = known.filter((name) => typeOf(name) === type);
  const [agentClass = ''] = agent.split(':', 1);
  return named.find((name) => name.startsWith(`${agentClass}:`)) ?? named[0] ?? null;
}
