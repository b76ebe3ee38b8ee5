/**
 * The services of this host that can be resources: units of systemd and init scripts.
 */
import { NyxError, parseAgentName, systemdUnit } from '@nyx/foundation';
import type { HostUnit } from '../contract.ts';
import type { AgentMetadata } from '../core/agent-metadata.ts';
import { scriptMetadata, unitMetadata } from '../core/service-metadata.ts';
import { runs, type UnitState, unusable } from '../core/unit-state.ts';
import { findInitScript, isInitScriptEnabled, listInitScripts } from './agent-files.ts';
import type { AgentProcessSurroundings } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { isSystemdHost, NO_SYSTEMD, SystemdUnits } from './systemd-units.ts';

const TIMEOUT_MS = 30_000;
const UNIT_TYPES = '--type=service,socket,mount,timer,path';

export class HostServices {
  readonly #initScripts: string;
  readonly #surroundings: AgentProcessSurroundings;

  /** `initScripts` is the directory of the init scripts. */
  constructor(initScripts: string, surroundings: AgentProcessSurroundings) {
    this.#initScripts = initScripts;
    this.#surroundings = surroundings;
  }

  /** All of them, as `listedAgents` names them. */
  async list(): Promise<readonly string[]> {
    const scripts = (await listInitScripts(this.#initScripts)).map((script) => `lsb:${script}`);
    return [...(await this.#units()), ...scripts];
  }

  /** Which of the two classes has what `service:NAME` names. Never rejects. */
  async classOf(agent: string): Promise<'systemd' | 'lsb'> {
    const name = parseAgentName(agent);
    const unit = 'type' in name ? await this.#unit(systemdUnit(name.type)) : null;
    return unit === null || unit.loadState === 'not-found' ? 'lsb' : 'systemd';
  }

  /** What is known of the agent, which is of the class `systemd`, `lsb` or `service`. */
  async metadata(agent: string): Promise<AgentMetadata | NyxError> {
    const name = parseAgentName(agent);
    if (name instanceof NyxError) return name;
    const { type } = name;
    const agentClass = name.class === 'service' ? await this.classOf(agent) : name.class;
    if (agentClass === 'lsb') return this.#scriptMetadata(agent, type);
    const unit = systemdUnit(type);
    const state = await this.#unit(unit);
    const missing = state === null ? NO_SYSTEMD : unusable(unit, state);
    if (state === null || missing !== null) return notInstalled(agent, missing);
    const isGenerated = state.fileState === 'generated';
    const isEnabled = isGenerated ? await this.#isEnabled(type) : state.fileState.startsWith('enabled');
    return unitMetadata(unit, state, isEnabled);
  }

  async #scriptMetadata(agent: string, script: string): Promise<AgentMetadata | NyxError> {
    const file = await findInitScript(this.#initScripts, script);
    if ('missing' in file) return notInstalled(agent, file.missing);
    const command = isSystemdHost() ? `systemctl disable ${script}` : `update-rc.d ${script} disable`;
    return scriptMetadata(script, (await this.#isEnabled(script)) ? command : null);
  }

  #isEnabled(script: string): Promise<boolean> {
    return isInitScriptEnabled(this.#initScripts, script.replace(/\.service$/, ''));
  }

  /** Those of `names` that this host has; `null` where systemd does not run or does not answer. */
  async units(names: readonly string[]): Promise<readonly HostUnit[] | null> {
    const states = await this.#states(names);
    return (
      states?.flatMap((state, index) => {
        const unit = names[index];
        if (unit === undefined || state.loadState === 'not-found') return [];
        return [{ unit, isEnabled: state.fileState.startsWith('enabled'), isActive: runs(state) === true }];
      }) ?? null
    );
  }

  /** What systemd knows of the unit; `null` where it does not run or does not answer. */
  async #unit(unit: string): Promise<UnitState | null> {
    return (await this.#states([unit]))?.[0] ?? null;
  }

  async #states(units: readonly string[]): Promise<readonly UnitState[] | null> {
    if (!isSystemdHost() || units.length === 0) return null;
    return new SystemdUnits(this.#commands()).show(...units).catch(() => null);
  }

  async #units(): Promise<readonly string[]> {
    if (!isSystemdHost()) return [];
    const list = ['list-unit-files', '--no-legend', '--no-pager', '--full', UNIT_TYPES] as const;
    const printed = await this.#commands()
      .call('systemctl', ...list)
      .then(
        ({ stdout }) => stdout,
        () => '',
      );
    const units = printed.split('\n').flatMap((line) => line.match(/^\S+/) ?? []);
    return units.map((unit) => `systemd:${unit.replace(/\.service$/, '')}`);
  }

  #commands(): HostCommands {
    return new HostCommands({ timeoutMs: TIMEOUT_MS }, this.#surroundings);
  }
}

const notInstalled = (agent: string, message: string | null): NyxError =>
  new NyxError('NYX_AGENT_NOT_INSTALLED', message ?? `this host does not have ${agent}`, { data: { agent } });
