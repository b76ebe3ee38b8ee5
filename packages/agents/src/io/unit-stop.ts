/** Stops a systemd unit together with the work that belongs to it (`core/unit-graph.ts`). */
import { setTimeout as delay } from 'node:timers/promises';
import { CLUSTER_UNIT } from '../core/unit-drop-in.ts';
import { nextToStop, stoppingWith } from '../core/unit-graph.ts';
import { isBusy, runs, type UnitState } from '../core/unit-state.ts';
import type { HostCommands } from './host-commands.ts';
import { SystemdUnits } from './systemd-units.ts';

const SHUTDOWN_POLL_MS = 200;

/**
 * Resolves with `null` once the unit and its work have stopped, or with systemd's error if one of them cannot be
 * stopped. Throws when `systemd` times out. `newCommands` provides a runner for concurrent requests.
 */
export async function stopUnit(
  systemd: SystemdUnits,
  before: UnitState,
  newCommands: () => HostCommands,
): Promise<string | null> {
  let asked: ReadonlyMap<string, UnitState> = new Map();
  let error: string | null = null;
  for (let unit = before; ; unit = await systemd.stateOf(unit.id)) {
    // A socket with waiting clients starts its service again at once, so the service can only stop together with it.
    const isRestarted = isBusy(unit) && asked.has(unit.id) && asked.get(unit.id)?.invocation !== unit.invocation;
    const triggers = isRestarted ? unit.triggeredBy : [];
    const busy = (await systemd.query((lookup) => stoppingWith([...lookup(triggers), unit], lookup))).filter(isBusy);
    if (busy.length === 0) return null;
    const isUnmoved = (each: UnitState): boolean =>
      runs(each) === true && !each.hasJob && asked.get(each.id)?.invocation === each.invocation;
    if (error !== null && busy.some(isUnmoved)) return error;
    asked = new Map(busy.map((each) => [each.id, each]));
    // The unit is named even if it has stopped, because a part may accept no stop but a propagated one.
    const names = [...new Set([...triggers, unit.id, ...asked.keys()])];
    const commands = newCommands();
    // The jobs alone decide the result.
    unblockDuringShutdown(new SystemdUnits(commands), names).catch(() => {});
    error = await systemd.stop(names).finally(() => commands.cancel());
    // `systemctl` has not waited for a part that refused the request.
    if (error !== null) await delay(SHUTDOWN_POLL_MS);
  }
}

/**
 * While the host shuts down, the stop jobs of `names` wait for nyxd, and nyxd waits for them. So this function lifts the
 * ordering of each queued job, in the order that the units have among themselves. Runs until `systemd` is canceled.
 */
async function unblockDuringShutdown(systemd: SystemdUnits, names: readonly string[]): Promise<never> {
  for (;;) {
    await delay(SHUTDOWN_POLL_MS);
    if (!(await systemd.stateOf(CLUSTER_UNIT)).hasJob) continue;
    const next = nextToStop(await systemd.show(...names)).map(({ id }) => id);
    if (next.length > 0) await systemd.systemctl('stop', '--no-block', '--job-mode=ignore-dependencies', '--', ...next);
  }
}
