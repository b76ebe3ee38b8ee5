/**
 * Generates agent metadata for systemd units and init scripts, which have none of their own.
 *
 * They take no parameters. A unit's timeouts are slightly longer than systemd's own, so that systemd is the one to kill
 * a slow unit and knows its final state.
 */
import type { AdvertisedAction, AgentMetadata } from './agent-metadata.ts';
import type { UnitState } from './unit-state.ts';

/** Extra time for systemd to kill a unit that timed out and to report the result. */
const BEYOND_LIMIT_MS = 10_000;
/** The operation timeout to use for a unit whose own systemd timeout is unlimited. */
const WITHOUT_LIMIT_MS = 600_000;
const SCRIPT_TIMEOUT_MS = 100_000;
const MONITOR_TIMEOUT_MS = 20_000;
const MONITOR_INTERVAL_MS = 20_000;

/** Returns an action for the metadata of an agent that prints none itself. */
export const advertisedAction = (
  name: string,
  timeoutMs: number,
  intervalMs: number | null = null,
): AdvertisedAction => ({
  name,
  timeoutMs,
  intervalMs,
  depth: 0,
  role: null,
  automatic: false,
});

const serviceMetadata = (
  name: string,
  shortDescription: string,
  [startMs, stopMs]: readonly [number, number],
  disableCommand: string | null,
): AgentMetadata => ({
  name,
  version: '1',
  shortDescription,
  parameters: [],
  actions: [
    advertisedAction('start', startMs),
    advertisedAction('stop', stopMs),
    advertisedAction('monitor', MONITOR_TIMEOUT_MS, MONITOR_INTERVAL_MS),
  ],
  disableCommand,
});

const beyond = (limitMs: number | null): number => (limitMs === null ? WITHOUT_LIMIT_MS : limitMs + BEYOND_LIMIT_MS);

/** Returns how long systemd may need to restart the unit, but at most 10 minutes. */
export const restartLimitMs = ({ startLimitMs, stopLimitMs }: UnitState): number =>
  Math.min(WITHOUT_LIMIT_MS, beyond(stopLimitMs) + beyond(startLimitMs));

/** Returns how long the stop of a unit may take. Its parts may stop one after another, and add at most 10 minutes. */
function stopTimeoutMs(unit: UnitState, parts: readonly UnitState[]): number {
  const services = parts.filter(({ id }) => id.endsWith('.service'));
  const partsMs = services.reduce((sum, { stopLimitMs }) => sum + beyond(stopLimitMs), 0);
  return beyond(unit.stopLimitMs) + Math.min(WITHOUT_LIMIT_MS, partsMs);
}

/** Returns the metadata for a systemd unit. `isEnabled` is true if the host starts the unit at boot. */
export const unitMetadata = (
  unit: string,
  state: UnitState,
  parts: readonly UnitState[],
  isEnabled: boolean,
): AgentMetadata =>
  serviceMetadata(
    unit,
    state.description,
    [beyond(state.startLimitMs), stopTimeoutMs(state, parts)],
    isEnabled ? `systemctl disable ${unit}` : null,
  );

/**
 * Returns the metadata for an init script. `disableCommand` is `null` if the host does not start the script at boot.
 */
export const scriptMetadata = (script: string, disableCommand: string | null): AgentMetadata =>
  serviceMetadata(script, `the init script ${script}`, [SCRIPT_TIMEOUT_MS, SCRIPT_TIMEOUT_MS], disableCommand);
