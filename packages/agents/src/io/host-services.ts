/** Lists and describes the systemd units and init scripts on this host that can be used as resources. */
import { NyxError, parseAgentName, probeDaemons, t } from '@nyx/foundation';
import type { HostUnit } from '../contract.ts';
import type { AgentMetadata } from '../core/agent-metadata.ts';
import { hostNeeds } from '../core/host-needs.ts';
import { isNative } from '../core/script-unit.ts';
import { scriptMetadata, unitMetadata } from '../core/service-metadata.ts';
import { partsOf } from '../core/unit-graph.ts';
import { probeHazards, startHazards, stateHazards, stopHazards, type UnitHazard } from '../core/unit-hazards.ts';
import { runs, type UnitState, unusable } from '../core/unit-state.ts';
import { findInitScript, isInitScriptEnabled, listInitScripts } from './agent-files.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { unitOf } from './systemd-class.ts';
import { isSystemdHost, noSystemdReason, SystemdUnits } from './systemd-units.ts';
import { readUnitFacts } from './unit-facts.ts';

const TIMEOUT_MS = 30_000;
const UNIT_TYPES = /^[\w:\\-][\w:.@\\-]*\.(service|socket|mount|timer|path)$/;

export class HostServices {
  readonly #initScripts: string;
  readonly #surroundings: AgentProcessContext;

  /** `initScripts` is the directory of the init scripts. */
  constructor(initScripts: string, surroundings: AgentProcessContext) {
    this.#initScripts = initScripts;
    this.#surroundings = surroundings;
  }

  /** Returns the agent names of all units and init scripts (`systemd:NAME`, `lsb:NAME`). */
  async list(): Promise<readonly string[]> {
    const scripts = (await listInitScripts(this.#initScripts)).map((script) => `lsb:${script}`);
    return [...(await this.#units()), ...scripts];
  }

  /** Returns the metadata of an agent of class `systemd`, `lsb` or `service`. */
  async metadata(agent: string): Promise<AgentMetadata | NyxError> {
    const name = parseAgentName(agent);
    if (name instanceof NyxError) return name;
    const { type } = name;
    const unit = unitOf(agent);
    const states = await this.#states([unit]).catch((cause: Error) => unreadable(agent, cause));
    if (states instanceof NyxError) return states;
    const state = states?.[0] ?? null;
    const hasUnit = name.class === 'lsb' ? isNative(state) : state !== null && state.loadState !== 'not-found';
    if (name.class !== 'systemd' && !hasUnit) return this.#scriptMetadata(agent, type);
    const missing = state === null ? noSystemdReason() : unusable(unit, state);
    if (state === null || missing !== null) return notInstalled(agent, missing);
    const isGenerated = state.fileState === 'generated';
    // `systemctl disable` does not undo `enabled-runtime`. The unit's hazards name the unit that starts it.
    const isEnabled = isGenerated ? await this.#isEnabled(type) : state.fileState === 'enabled';
    return this.#systemd()
      .query((lookup) => unitMetadata(unit, state, partsOf(state, lookup), isEnabled))
      .catch((cause: Error) => unreadable(agent, cause));
  }

  async #scriptMetadata(agent: string, script: string): Promise<AgentMetadata | NyxError> {
    const file = await findInitScript(this.#initScripts, script);
    if ('missing' in file) return notInstalled(agent, file.missing);
    const command = (await isSystemdHost()) ? `systemctl disable ${script}` : `update-rc.d ${script} disable`;
    return scriptMetadata(script, (await this.#isEnabled(script)) ? command : null);
  }

  #isEnabled(script: string): Promise<boolean> {
    return isInitScriptEnabled(this.#initScripts, script.replace(/\.service$/, ''));
  }

  /** Returns the hazards of the units that run the agent's service; none if systemd is absent or does not respond. */
  async hazards(agent: string): Promise<readonly UnitHazard[]> {
    const name = parseAgentName(agent);
    if (name instanceof NyxError || name.class === 'fence' || !(await isSystemdHost())) return [];
    const units = name.class === 'ocf' ? hostNeeds(agent).units : [unitOf(agent)];
    const found = await Promise.all(units.map((unit) => readUnitFacts(this.#systemd(), unit).catch(() => null)));
    const isScript = name.class === 'lsb';
    const scriptUnits = isScript ? await this.#states(units).catch(() => null) : null;
    // An OCF agent, or an init script without a native unit, stops the service itself, so only a start of the unit matters.
    const isUnit = isScript ? scriptUnits?.some(isNative) : name.class !== 'ocf';
    const own = found.flatMap((facts) => {
      if (facts === null) return [];
      return isUnit
        ? [...(isScript ? [] : stateHazards(facts.unit)), ...startHazards(facts)]
        : startHazards({ ...facts, restartFiles: [] });
    });
    const related = this.#systemd().query((lookup) =>
      isUnit
        ? lookup(units).flatMap((unit) => stopHazards(unit, lookup))
        : probeHazards(agent, lookup(probeDaemons(agent))),
    );
    return [...own, ...(await related.catch(() => []))];
  }

  /** Returns the named units that exist on this host, or `null` if systemd is not running or does not respond. */
  async units(names: readonly string[]): Promise<readonly HostUnit[] | null> {
    const states = await this.#states(names).catch(() => null);
    return (
      states?.flatMap((state, index) => {
        const unit = names[index];
        if (unit === undefined || state.loadState === 'not-found') return [];
        return [{ unit, isEnabled: state.fileState.startsWith('enabled'), isActive: runs(state) === true }];
      }) ?? null
    );
  }

  /**
   * Returns the state of each unit, or `null` if `units` is empty or this host does not run systemd. Rejects if systemd
   * refuses the request or does not respond in time.
   */
  async #states(units: readonly string[]): Promise<readonly UnitState[] | null> {
    if (units.length === 0 || !(await isSystemdHost())) return null;
    return this.#systemd().show(...units);
  }

  async #units(): Promise<readonly string[]> {
    if (!(await isSystemdHost())) return [];
    const names = await this.#systemd()
      .unitFileNames()
      .catch(() => []);
    const units = names.filter((name) => UNIT_TYPES.test(name));
    return units.map((unit) => `systemd:${unit.replace(/\.service$/, '')}`);
  }

  #systemd(): SystemdUnits {
    return new SystemdUnits(new HostCommands({ timeoutMs: TIMEOUT_MS }, this.#surroundings));
  }
}

const unreadable = (agent: string, cause: Error): NyxError =>
  new NyxError('NYX_AGENT_METADATA_UNREADABLE', t`The systemd unit of ${agent} cannot be read: ${cause.message}`, {
    cause,
    data: { agent },
  });

const notInstalled = (agent: string, message: string | null): NyxError =>
  new NyxError('NYX_AGENT_NOT_INSTALLED', message ?? t`${agent} is not installed on this host`, { data: { agent } });
