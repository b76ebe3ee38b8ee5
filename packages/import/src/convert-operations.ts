/** Converts the operations of a Pacemaker resource, with the defaults that apply to them. No timeout becomes shorter. */
import type { MonitorSettings, OperationOptions, OperationSettings, ResourceOperations } from '@nyx/config';
import { hasSecret } from '@nyx/foundation';
import type { ClusterModel, OperationModel, PrimitiveModel } from '@nyx/scheduler';
import { blocking, changed, type Decisions } from './findings.ts';

interface Conversion {
  readonly model: ClusterModel;
  readonly decisions: Decisions;
}

export interface Instances {
  readonly isPromotable: boolean;
}

export const DAY = 86_400_000;
const TIMEOUT_MIN_MS = 100;
export const bounded = (value: number, minimum: number, maximum = DAY): number =>
  Math.min(maximum, Math.max(minimum, value));

const AFTER_FAILED_MIGRATION = changed('Nyx always restarts a resource after a failed migration');
const OTHER_ROLE =
  'the monitor is omitted because the resource never has its role, so Pacemaker does not run it either';
const ONE_INTERVAL =
  'the monitor is omitted because Pacemaker does not run monitors that share an interval. Use different intervals to enable them';

export function convertOperations(
  conversion: Conversion,
  primitive: PrimitiveModel,
  clone: Instances | null,
): ResourceOperations {
  const { decisions, model } = conversion;
  const { operations, disabledOperations: disabled = [] } = primitive;
  const single = (name: string, responses?: readonly string[]) => convertSingle(conversion, primitive, name, responses);
  const hasRoles = clone?.isPromotable === true;
  const none: OperationSettings = { timeoutMs: null, onFail: null };
  const monitors: MonitorSettings[] = [];
  for (const { id = '', intervalMs } of disabled)
    decisions.set(
      id,
      changed(`the operation is disabled, so it is left out${intervalMs === 0 ? ', except for a longer timeout' : ''}`),
    );
  for (const operation of operations) {
    const role = monitorRole(operation, hasRoles);
    const omission = omissionOf(operation) ?? (role === null && operation.intervalMs > 0 ? OTHER_ROLE : null);
    if (omission !== null) decisions.set(operation.id ?? '', changed(omission));
    if (operation.name !== 'monitor' || operation.intervalMs === 0 || !role) continue;
    const intervalMs = bounded(operation.intervalMs, TIMEOUT_MIN_MS);
    const alike = [...operations, ...disabled].filter(
      (each) => each.name === 'monitor' && each.intervalMs === operation.intervalMs,
    );
    if (alike.length > 1) {
      decisions.set(operation.id ?? '', changed(ONE_INTERVAL));
      continue;
    }
    const level = Number.parseInt(operation.parameters?.OCF_CHECK_LEVEL ?? '0', 10);
    monitors.push({
      intervalMs,
      role,
      checkLevel: Number.isNaN(level) ? 0 : bounded(level, 0, 1000),
      ...settingsOf(decisions, operation),
    });
  }
  return {
    start: single('start'),
    stop: single('stop', STOP_FAILURES),
    promote: hasRoles ? single('promote') : none,
    demote: hasRoles ? single('demote') : none,
    notify: clone ? single('notify', []) : none,
    migrateTo: single('migrate_to', []),
    migrateFrom: single('migrate_from', []),
    probeTimeoutMs: probeTimeoutOf(
      [...operations, ...disabled.filter(({ intervalMs }) => intervalMs === 0)],
      monitors,
      model.options.defaultOperationTimeoutMs,
    ),
    monitors,
  };
}

function settingsOf(decisions: Decisions, operation: OperationModel): OperationSettings {
  if ((operation.timeoutMs ?? 0) > DAY)
    decisions.set(operation.id ?? '', blocking('Nyx does not support a timeout of more than one day'));
  return { timeoutMs: timeoutOf(operation), onFail: operation.onFail ?? null, ...optionsOf(decisions, operation) };
}

/** `responses` are the values of `on-fail` that Nyx has for the operation, if it does not have all. */
function convertSingle(
  conversion: Conversion,
  primitive: PrimitiveModel,
  name: string,
  responses?: readonly string[],
): OperationSettings {
  const { decisions, model } = conversion;
  const { operations, disabledOperations = [] } = primitive;
  const found = operations.find((each) => each.name === name && each.intervalMs === 0);
  const operation = { id: 'op_defaults', name, intervalMs: 0, ...found };
  // Pacemaker 2.1 also uses the timeout of a disabled operation.
  const longer = disabledOperations.find(
    (each) =>
      each.name === name && each.intervalMs === 0 && (each.timeoutMs ?? 0) > model.options.defaultOperationTimeoutMs,
  );
  const settings = {
    ...settingsOf(decisions, operation),
    ...(!found?.id && longer && { timeoutMs: timeoutOf(longer) }),
  };
  if (settings.onFail === null || (responses?.includes(settings.onFail) ?? true)) return settings;
  // Pacemaker does not fence after a failed stop with these values.
  const onFail = name === 'stop' && ['restart', 'stop'].includes(settings.onFail) ? 'block' : null;
  if (name === 'stop')
    decisions.set(
      operation.id,
      changed(`Nyx has no on-fail=${settings.onFail} for a stop, and uses ${onFail ?? 'the default'} instead`),
    );
  if (name.startsWith('migrate') && found?.id && settings.onFail !== 'restart')
    decisions.set(operation.id, AFTER_FAILED_MIGRATION);
  return { ...settings, onFail };
}

/**
 * Returns the timeout of Pacemaker's probe, or `null` if the imported monitors give it at least as long. Pacemaker takes it
 * from the probe or from the most frequent monitor, even from one that never runs.
 */
function probeTimeoutOf(
  operations: readonly OperationModel[],
  imported: readonly MonitorSettings[],
  generalMs: number,
): number | null {
  const longest = (timeouts: readonly (number | null)[]): number =>
    Math.max(0, ...timeouts.map((each) => each ?? generalMs)) || generalMs;
  const monitors = operations.filter(({ name }) => name === 'monitor');
  const shortestMs = Math.min(...monitors.map(({ intervalMs }) => intervalMs || Number.POSITIVE_INFINITY));
  const neededMs = longest(monitors.filter(({ intervalMs }) => intervalMs <= shortestMs).map(timeoutOf));
  return neededMs > longest(imported.map(({ timeoutMs }) => timeoutMs)) ? neededMs : null;
}

function omissionOf({ name, intervalMs, parameters, startDelayMs }: OperationModel): string | null {
  if (name !== 'monitor')
    return intervalMs > 0 ? 'the operation is left out, because only monitors recur in Nyx' : null;
  return intervalMs === 0 && (parameters || startDelayMs)
    ? "a monitor without an interval is a probe, which Nyx runs at once and with the resource's parameters"
    : null;
}

function optionsOf(decisions: Decisions, operation: OperationModel): Pick<OperationSettings, 'options'> {
  const { id = '', name, intervalMs, startDelayMs = 0, intervalOriginMs } = operation;
  const isMonitor = name === 'monitor';
  const entries = Object.entries(operation.parameters ?? {}).filter(
    ([key, value]) => !(isMonitor && key === 'OCF_CHECK_LEVEL') && !(key === 'depth' && value === '0'),
  );
  if (entries.some(([key, value]) => hasSecret(key, value))) {
    decisions.set(id, blocking("a parameter of an operation cannot be a secret. Move it to the resource's parameters"));
    return {};
  }
  const mayWait = ['monitor', 'start', 'promote'].includes(name);
  if (startDelayMs > 0 && !mayWait)
    decisions.set(id, changed('start-delay is left out, because Nyx delays only start, promote and monitor'));
  const periodMs = bounded(intervalMs, TIMEOUT_MIN_MS);
  const options: OperationOptions = {
    ...(entries.length > 0 && { parameters: Object.fromEntries(entries) }),
    ...(startDelayMs > 0 && mayWait && { startDelayMs: bounded(startDelayMs, 0) }),
    ...(isMonitor &&
      intervalOriginMs !== undefined && { intervalOriginMs: ((intervalOriginMs % periodMs) + periodMs) % periodMs }),
  };
  return Object.keys(options).length > 0 ? { options } : {};
}

const STOP_FAILURES = ['ignore', 'block', 'fence'] as const;

function timeoutOf({ timeoutMs = 0 }: OperationModel): number | null {
  return timeoutMs === 0 ? null : bounded(timeoutMs, TIMEOUT_MIN_MS);
}

/**
 * Returns the role that a monitor applies to, or `null` if it never runs. On a promotable clone, a monitor without a
 * role applies to the unpromoted instances.
 */
function monitorRole({ role }: OperationModel, hasRoles: boolean): MonitorSettings['role'] | null {
  if (role === undefined) return hasRoles ? 'Unpromoted' : 'Started';
  return role === 'Stopped' || hasRoles === (role !== 'Started') ? role : null;
}
