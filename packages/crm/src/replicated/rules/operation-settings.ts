/** Resolves the settings of a primitive's operations, such as timeouts and monitor intervals. */

import {
  type ClusterConfiguration,
  defaultTimeoutMs,
  type MonitorSettings,
  mayMigrate,
  type OperationSettings,
  type PlacedPrimitive,
  pauseAllowanceMs,
  primitiveOf,
} from '@nyx/config';
import { memoized } from '@nyx/foundation';
import type { OperationModel } from '@nyx/scheduler';
import type { AgentRecommendations } from '../messages/agent-messages.ts';

/** The monitor interval if neither the configuration nor the agent's metadata gives one. */
const MONITOR_INTERVAL_MS = 10_000;

/**
 * A parameter that no agent receives. It has the other settings that a node reads only when it starts a recurring monitor.
 * A change of them therefore changes the monitor's digest, which reschedules it.
 */
export const MONITOR_SETTINGS_PARAMETER = '(settings)';

/** The options of a one-time operation are hidden from the scheduler, so changing them restarts nothing. */
type ResolvedOperation = OperationModel & Pick<OperationSettings, 'options'>;

/** The `on-fail` that the configuration sets for an operation of the resource, if any. */
export function onFailOf(
  configuration: ClusterConfiguration,
  resource: string,
  { operation, intervalMs }: { readonly operation: string; readonly intervalMs: number },
): OperationModel['onFail'] {
  const placed = primitiveOf(configuration, resource);
  const operations = placed ? operationModels(configuration, placed, null) : [];
  return operations.find((each) => each.name === operation && each.intervalMs === intervalMs)?.onFail;
}

/** Every model of the cluster needs the operations of all primitives, which change only with their agents' metadata. */
const resolvedIn = memoized(
  (_: ClusterConfiguration) =>
    new WeakMap<
      PlacedPrimitive,
      { advertised: AgentRecommendations | null; operations: readonly ResolvedOperation[] }
    >(),
);

/** Returns a primitive's operations. Its own settings come first, then agent metadata and the defaults. */
export function operationModels(
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
  advertised: AgentRecommendations | null,
): readonly ResolvedOperation[] {
  const resolved = resolvedIn(configuration);
  const known = resolved.get(placed);
  if (known?.advertised === advertised) return known.operations;
  const operations = resolveOperations(configuration, placed, advertised);
  resolved.set(placed, { advertised, operations });
  return operations;
}

function resolveOperations(
  configuration: ClusterConfiguration,
  placed: PlacedPrimitive,
  advertised: AgentRecommendations | null,
): readonly ResolvedOperation[] {
  const { primitive, clone } = placed;
  const { monitors: configured, ...singles } = primitive.operations;
  const { defaults } = configuration;
  const timeoutOf = (name: string): number =>
    defaultTimeoutMs(
      defaults,
      advertised?.operations.find((each) => each.name === name && each.depth === 0)?.timeoutMs,
    );
  const single = ([name, settings]: readonly [string, OperationSettings]): ResolvedOperation => ({
    name,
    intervalMs: 0,
    timeoutMs: settings.timeoutMs ?? timeoutOf(name),
    ...(settings.onFail === null ? {} : { onFail: settings.onFail }),
    ...(settings.options && { options: settings.options }),
  });
  const monitorTimeoutMs = timeoutOf('monitor');
  // A probe runs the same agent action as a monitor, so it gets the longest timeout of the configured monitors.
  const written = (configured ?? []).map(({ timeoutMs }) => timeoutMs ?? monitorTimeoutMs);
  const probeTimeoutMs = singles.probeTimeoutMs ?? (written.length > 0 ? Math.max(...written) : monitorTimeoutMs);
  const probe: OperationModel = { name: 'monitor', intervalMs: 0, timeoutMs: probeTimeoutMs };
  const hasRoles = clone !== null && clone.promotion !== null;
  const wanted = configured ?? recommendedMonitors(configuration, advertised, hasRoles);
  const own = hasRoles ? withRoles(wanted) : wanted;
  const monitors = (configuration.observing && !clone ? withStoppedMonitor(own) : own).map(
    (monitor): ResolvedOperation => ({
      name: 'monitor',
      intervalMs: monitor.intervalMs,
      timeoutMs: monitor.timeoutMs ?? monitorTimeoutMs,
      ...(monitor.onFail === null ? {} : { onFail: monitor.onFail }),
      ...(monitor.role === 'Started' ? {} : { role: monitor.role, meta: { role: monitor.role } }),
      ...monitorParameters(monitor, placed),
      ...(monitor.options && { options: monitor.options }),
    }),
  );
  const names = [
    'start',
    'stop',
    ...(hasRoles ? (['promote', 'demote'] as const) : []),
    ...(clone === null ? [] : (['notify'] as const)),
  ] as const;
  const migration = mayMigrate(configuration, placed)
    ? [single(['migrate_to', singles.migrateTo]), single(['migrate_from', singles.migrateFrom])]
    : [];
  const all = [...names.map((name) => single([name, singles[name]])), ...migration, probe, ...monitors];
  const pauseMs = pauseAllowanceMs(configuration.timing);
  return pauseMs === 0
    ? all
    : all.map((each) => ({ ...each, timeoutMs: (each.timeoutMs ?? timeoutOf(each.name)) + pauseMs }));
}

/** An observer must notice that Pacemaker has started the resource on another node. */
function withStoppedMonitor(monitors: readonly MonitorSettings[]): readonly MonitorSettings[] {
  const [first] = monitors;
  if (!first || monitors.some(({ role }) => role === 'Stopped')) return monitors;
  let intervalMs = first.intervalMs;
  while (monitors.some((each) => each.intervalMs === intervalMs)) intervalMs += 1;
  return [...monitors, { intervalMs, timeoutMs: first.timeoutMs, onFail: null, role: 'Stopped', checkLevel: 0 }];
}

function monitorParameters(
  { checkLevel, options = {} }: MonitorSettings,
  { meta }: PlacedPrimitive,
): Pick<OperationModel, 'parameters'> {
  const { parameters: own, ...timing } = options;
  const settings = { ...timing, ...(!meta.builtIn && { builtIn: false }) };
  const parameters = {
    ...own,
    ...(checkLevel > 0 && { OCF_CHECK_LEVEL: String(checkLevel) }),
    ...(Object.keys(settings).length > 0 && { [MONITOR_SETTINGS_PARAMETER]: JSON.stringify(settings) }),
  };
  return Object.keys(parameters).length > 0 ? { parameters } : {};
}

/** Returns the agent's recommended monitors of depth 0. Deeper checks cost more, and run only if configured. */
function recommendedMonitors(
  { defaults }: ClusterConfiguration,
  advertised: AgentRecommendations | null,
  hasRoles: boolean,
): readonly MonitorSettings[] {
  const plain = (advertised?.operations ?? []).filter(({ name, depth }) => name === 'monitor' && depth === 0);
  const advertisedFor = (role: string) => plain.find((operation) => (operation.role ?? 'Started') === role);
  const roles: readonly MonitorSettings['role'][] = hasRoles ? ['Promoted', 'Unpromoted'] : ['Started'];
  return roles.map((role) => {
    const { intervalMs = null, timeoutMs = null } = advertisedFor(role) ?? advertisedFor('Started') ?? {};
    return {
      intervalMs: intervalMs || MONITOR_INTERVAL_MS,
      timeoutMs: timeoutMs && defaultTimeoutMs(defaults, timeoutMs),
      onFail: null,
      role,
      checkLevel: 0,
    };
  });
}

/**
 * Returns one monitor for each role. Monitors are identified by their intervals, so a duplicate interval is increased
 * by 1 ms.
 */
function withRoles(monitors: readonly MonitorSettings[]): readonly MonitorSettings[] {
  const taken = new Set<number>();
  return monitors
    .flatMap((monitor) =>
      monitor.role === 'Started'
        ? (['Promoted', 'Unpromoted'] as const).map((role): MonitorSettings => ({ ...monitor, role }))
        : [monitor],
    )
    .map((monitor) => {
      let { intervalMs } = monitor;
      while (taken.has(intervalMs)) intervalMs += 1;
      taken.add(intervalMs);
      return { ...monitor, intervalMs };
    });
}
