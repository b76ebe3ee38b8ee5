/** Checks and reloads resources outside their operations. The guarantees are documented on `ResourceChecks`. */
import { errorMessage, t } from '@nyx/foundation';
import type { CheckedResource, CheckResult, ResourceChecks } from '../contract.ts';
import { errorSummaryLine } from '../core/error-summary-line.ts';
import { FILESYSTEM_AGENT } from '../core/filesystem-parameters.ts';
import { NEEDS_PROPERTIES, readUnitNeeds, type UnitNeeds } from '../core/unit-needs.ts';
import { unitFailure } from '../core/unit-state.ts';
import { Unresponsive } from '../host/host-files.ts';
import type { AgentProcessContext } from '../io/agent-process.ts';
import { HostCommands, Interrupted } from '../io/host-commands.ts';
import { unitOf } from '../io/systemd-class.ts';
import { CheckFailure, Inspection } from './inspection.ts';
import { checkInterface, checkMount, checkUnit } from './start-checks.ts';
import { awaitReload, reloadServer, serverOfAgent, serverOfUnit, testServer } from './web-servers.ts';

const CHECK_TIMEOUT_MS = 10_000;
/** systemd's default limit for a reload, and a margin. */
const RELOAD_TIMEOUT_MS = 100_000;
/** Keeps the output of one `systemctl show` below the limit of a command. */
const UNITS_AT_ONCE = 200;

const isUnit = ({ agent }: CheckedResource): boolean => agent.startsWith('systemd:');
const isCanceled = (error: unknown): boolean => error instanceof Interrupted && error.end.kind === 'cancelled';

const CHECKS: Readonly<Record<string, (host: Inspection, resource: CheckedResource) => Promise<void>>> = {
  [FILESYSTEM_AGENT]: checkMount,
  'ocf:heartbeat:IPaddr2': checkInterface,
  'ocf:heartbeat:IPaddr': checkInterface,
};

/** One call for many units, because a call costs more than all that follows it. */
async function showUnits(host: Inspection, names: readonly string[]): Promise<Map<string, UnitNeeds>> {
  const found = new Map<string, UnitNeeds>();
  for (let index = 0; index < names.length; index += UNITS_AT_ONCE) {
    const part = names.slice(index, index + UNITS_AT_ONCE);
    const { isSuccess, stdout, errors } = await host.run(
      'systemctl',
      'show',
      `--property=${NEEDS_PROPERTIES}`,
      '--',
      ...part,
    );
    if (!isSuccess) throw new Error(errorSummaryLine(errors));
    for (const [place, needs] of readUnitNeeds(stdout).entries()) found.set(part[place] ?? '', needs);
  }
  return found;
}

/** Returns the unit of each resource, followed by those that it starts, as a timer does. */
async function unitsOf(host: Inspection, resources: readonly CheckedResource[]) {
  const own = await showUnits(
    host,
    resources.map(({ agent }) => unitOf(agent)),
  );
  const started = await showUnits(
    host,
    [...own.values()].flatMap(({ state }) => state.triggers),
  );
  return ({ agent }: CheckedResource): readonly UnitNeeds[] => {
    const unit = own.get(unitOf(agent));
    return unit ? [unit, ...unit.state.triggers.flatMap((name) => started.get(name) ?? [])] : [];
  };
}

/** Anything but a {@link CheckFailure}, such as a timeout, says nothing about the resource. */
async function resultOf(host: Inspection, check: () => Promise<void>): Promise<CheckResult> {
  try {
    await check();
    return host.omission === null ? { result: 'passed', reason: '' } : { result: 'not-checked', reason: host.omission };
  } catch (error) {
    if (error instanceof CheckFailure) return { result: 'failed', reason: error.message };
    if (isCanceled(error)) return { result: 'not-checked', reason: t`an operation has interrupted it` };
    const isTimeout = error instanceof Unresponsive || (error instanceof Interrupted && error.end.kind === 'timed-out');
    return { result: 'not-checked', reason: isTimeout ? t`it has timed out` : errorMessage(error) };
  }
}

export class NodeResourceChecks implements ResourceChecks {
  readonly #surroundings: AgentProcessContext;
  readonly #running = new Set<HostCommands>();

  constructor(surroundings: AgentProcessContext) {
    this.#surroundings = surroundings;
  }

  /** Kills all commands, so that none holds a file system or delays an operation. */
  interrupt(): void {
    for (const commands of this.#running) commands.cancel();
    this.#running.clear();
  }

  async #withCommands<Result>(timeoutMs: number, work: (commands: HostCommands) => Promise<Result>): Promise<Result> {
    const commands = new HostCommands({ timeoutMs }, this.#surroundings);
    this.#running.add(commands);
    return work(commands).finally(() => this.#running.delete(commands));
  }

  check(resources: readonly CheckedResource[], absentPaths: readonly string[]) {
    return this.#withCommands(CHECK_TIMEOUT_MS, async (commands) => {
      const results = new Map<string, CheckResult>();
      let units: ReturnType<typeof unitsOf> | undefined;
      for (const resource of resources) {
        const server = serverOfAgent(resource);
        if (!server && !isUnit(resource) && !CHECKS[resource.agent]) continue;
        const host = new Inspection(commands, absentPaths);
        const check = async (): Promise<void> => {
          if (!isUnit(resource))
            return server ? testServer(host, server, false) : CHECKS[resource.agent]?.(host, resource);
          units ??= unitsOf(host, resources.filter(isUnit));
          for (const needs of (await units)(resource)) await checkUnit(host, needs);
        };
        commands.renewTimeout();
        results.set(resource.id, await resultOf(host, check));
        if (!this.#running.has(commands)) return null;
      }
      return results;
    });
  }

  jobsOf(timers: readonly CheckedResource[]) {
    return this.#withCommands(CHECK_TIMEOUT_MS, async (commands) => {
      const units = await unitsOf(new Inspection(commands, []), timers).catch(() => () => []);
      const jobs = timers.flatMap((resource) => {
        const [timer, job] = units(resource);
        if (!timer || !job || job.state.activeState.endsWith('activating')) return [];
        // A move interrupts the job, and leaves its unit failed until the timer returns.
        const hasFailed = job.state.activeState === 'failed' && job.changedAt > timer.activeSince;
        return [[resource.id, { unit: job.state.id, error: hasFailed ? unitFailure(job.state, '') : null }] as const];
      });
      return new Map(jobs);
    });
  }

  async testReload(resource: CheckedResource): Promise<CheckResult> {
    let canReload = true;
    const outcome = await this.#onServer(CHECK_TIMEOUT_MS, resource, async (host, server, unit) => {
      canReload = unit ? unit.canReload : server !== undefined;
      if (canReload && server) await testServer(host, server, true);
    });
    return canReload ? outcome : { result: 'not-checked', reason: '' };
  }

  reload(resource: CheckedResource): Promise<CheckResult> {
    return this.#onServer(RELOAD_TIMEOUT_MS, resource, (host, server, unit) =>
      awaitReload(server, async () => {
        if (!unit) return server && reloadServer(host, server);
        const { isSuccess, errors } = await host.run('systemctl', 'reload', '--', unit.state.id);
        if (!isSuccess) throw new CheckFailure(errors.split('\n', 1)[0]);
      }),
    );
  }

  /** A step of a reload that could not be completed has failed. */
  #onServer(
    timeoutMs: number,
    resource: CheckedResource,
    work: (host: Inspection, server: ReturnType<typeof serverOfAgent>, unit: UnitNeeds | undefined) => Promise<void>,
  ): Promise<CheckResult> {
    return this.#withCommands(timeoutMs, async (commands) => {
      const host = new Inspection(commands, []);
      const { result, reason } = await resultOf(host, async () => {
        const [unit] = isUnit(resource) ? (await unitsOf(host, [resource]))(resource) : [];
        await work(host, unit ? serverOfUnit(unit.state.id, unit.commands) : serverOfAgent(resource), unit);
      });
      return { result: result === 'passed' ? result : 'failed', reason };
    });
  }
}
