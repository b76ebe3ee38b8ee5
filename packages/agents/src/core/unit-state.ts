/**
 * Parses the unit properties printed by `systemctl show`, decides whether a unit is running, and explains why it is
 * not.
 *
 * The properties are documented in org.freedesktop.systemd1(5).
 */

import { t } from '@nyx/foundation';
import { OCF_EXIT } from './ocf-exit-code.ts';

/** The relations of a unit to other units, and the properties that list them. systemd lists only loaded units. */
const RELATIONS = {
  /** The units that belong to this one, and stop when it stops. */
  parts: ['ConsistsOf', 'BoundBy', 'PropagatesStopTo'],
  partOf: ['PartOf', 'StopPropagatedFrom'],
  /** The other units that stop when this one stops. */
  dependents: ['RequiredBy', 'RequisiteOf'],
  /** The units without which this one must not run. */
  requirements: ['Requires', 'Requisite', 'BindsTo'],
  neededServices: ['Wants', 'Requires', 'BindsTo', 'Upholds'],
  neededBy: ['WantedBy', 'RequiredBy', 'RequisiteOf', 'BoundBy', 'UpheldBy'],
  /** The service that a timer, socket or path activates. */
  triggers: ['Triggers'],
  triggeredBy: ['TriggeredBy'],
  before: ['Before'],
  after: ['After'],
} as const;

type UnitRelations = Readonly<Record<keyof typeof RELATIONS, readonly string[]>>;

export interface UnitState extends UnitRelations {
  readonly id: string;
  /** The systemd unit's load state: `loaded`, `not-found`, `masked`, `bad-setting` or `error`. */
  readonly loadState: string;
  readonly loadError: string;
  /**
   * The systemd unit's active state: `active`, `reloading`, `refreshing`, `activating`, `deactivating`, `inactive`,
   * `failed` or `maintenance`.
   */
  readonly activeState: string;
  /** How the unit ended: `success`, `exit-code`, `signal`, `timeout` and others. */
  readonly result: string;
  readonly exitStatus: string;
  /** 0 if the unit has no main process. */
  readonly mainProcessId: number;
  /** True if systemd was already stopping the unit when its last main process exited. */
  readonly exitedDuringStop: boolean;
  /** The invocation ID of the unit's last run, used to find its output in the systemd journal. */
  readonly invocation: string;
  /** The path of the unit's cgroup; empty if it has none. */
  readonly controlGroup: string;
  /**
   * Whether the systemd unit starts at boot (its unit file state): `enabled`, `disabled`, `static`, `generated` and
   * others.
   */
  readonly fileState: string;
  readonly description: string;
  readonly dropIns: readonly string[];
  /** systemd's start and stop timeouts for the unit; `null` means no timeout. */
  readonly startLimitMs: number | null;
  readonly stopLimitMs: number | null;
  /** True if systemd has a queued or running job for the unit. */
  readonly hasJob: boolean;
  /** For a socket with `Accept=yes`, the pattern of the services that handle one connection each. */
  readonly connections: readonly string[];
  readonly stopsWhenUnneeded: boolean;
  readonly refusesStop: boolean;
  /** True if the unit stays active without processes. */
  readonly remainsAfterExit: boolean;
  /** True for a long-running service whose unit file belongs to no package. */
  readonly isLocalDaemon: boolean;
}

export const UNIT_PROPERTIES = [
  'Id',
  'LoadState',
  'LoadError',
  'ActiveState',
  'Result',
  'ExecMainStatus',
  'MainPID',
  'ExecMainStartTimestampMonotonic',
  'ExecMainExitTimestampMonotonic',
  'ActiveExitTimestampMonotonic',
  'InvocationID',
  'ControlGroup',
  'UnitFileState',
  'Description',
  'DropInPaths',
  'TimeoutStartUSec',
  'TimeoutStopUSec',
  // Socket and mount units have this property instead of separate start and stop timeouts.
  'TimeoutUSec',
  'Job',
  'Accept',
  'Type',
  'FragmentPath',
  'StopWhenUnneeded',
  'RefuseManualStop',
  'RemainAfterExit',
  ...Object.values(RELATIONS).flat(),
].join(',');

/**
 * Parses the output of `systemctl show --property=UNIT_PROPERTIES UNIT...`. The units are in the order of the
 * arguments.
 */
export const readUnitStates = (printed: string): readonly UnitState[] =>
  printed.trim().split(/\n\n+/).filter(Boolean).map(unitState);

/** Returns a lookup for the properties of one unit in the output of `systemctl show`. A missing property is empty. */
export function unitProperties(printed: string): (name: string) => string {
  const properties = new Map(
    printed.split('\n').map((line) => {
      const end = line.indexOf('=');
      return [line.slice(0, end), line.slice(end + 1)] as const;
    }),
  );
  return (name) => properties.get(name) ?? '';
}

/** Returns the items of a list property. systemctl quotes an item that contains a backslash. */
export const propertyItems = (unit: (property: string) => string, property: string): readonly string[] =>
  (unit(property).match(/\S+/g) ?? []).map((item) => item.replace(/^"(.*)"$/, '$1').replaceAll('\\\\', '\\'));

function unitState(printed: string): UnitState {
  const text = unitProperties(printed);
  const related = (relation: keyof UnitRelations): readonly string[] =>
    RELATIONS[relation].flatMap((property) => propertyItems(text, property));
  const timeOf = (event: string): number => Number(text(`${event}TimestampMonotonic`));
  const accepts = text('Accept') === 'yes';
  return {
    id: text('Id'),
    loadState: text('LoadState'),
    // Strip the D-Bus error name that precedes the message.
    loadError: text('LoadError').replace(/^[\w.]+ "(.*)"$/, '$1'),
    activeState: text('ActiveState'),
    result: text('Result'),
    exitStatus: text('ExecMainStatus'),
    mainProcessId: Number(text('MainPID')),
    exitedDuringStop: timeOf('ExecMainStart') < timeOf('ActiveExit') && timeOf('ActiveExit') < timeOf('ExecMainExit'),
    invocation: text('InvocationID'),
    controlGroup: text('ControlGroup'),
    fileState: text('UnitFileState'),
    description: text('Description'),
    dropIns: propertyItems(text, 'DropInPaths'),
    startLimitMs: timeSpanMs(text('TimeoutStartUSec') || text('TimeoutUSec')),
    stopLimitMs: timeSpanMs(text('TimeoutStopUSec') || text('TimeoutUSec')),
    hasJob: !['', '0'].includes(text('Job')),
    // `Triggers` is no reliable list of the connections, because a `daemon-reload` may drop them from it.
    connections: accepts ? [text('Id').replace(/(?:@.*)?\.socket$/, '@*.service')] : [],
    stopsWhenUnneeded: text('StopWhenUnneeded') === 'yes',
    refusesStop: text('RefuseManualStop') === 'yes',
    remainsAfterExit: text('RemainAfterExit') === 'yes',
    isLocalDaemon: text('Type') !== 'oneshot' && /^\/(?:etc|usr\/local)\//.test(text('FragmentPath')),
    parts: related('parts'),
    partOf: related('partOf'),
    dependents: related('dependents'),
    requirements: related('requirements'),
    neededServices: related('neededServices').filter((name) => name.endsWith('.service')),
    neededBy: related('neededBy'),
    triggers: accepts ? [] : related('triggers'),
    triggeredBy: related('triggeredBy'),
    before: related('before'),
    after: related('after'),
  };
}

const UNIT_MS: Readonly<Record<string, number>> = {
  us: 0.001,
  ms: 1,
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
};

/**
 * Converts a systemd time span such as `1min 30s` to milliseconds. Returns `null` for `infinity` and for invalid input.
 */
export function timeSpanMs(text: string): number | null {
  const parts = text.split(' ').map((part) => /^([\d.]+)([a-z]+)$/.exec(part));
  const milliseconds = parts.map((part) => Number(part?.[1]) * (UNIT_MS[part?.[2] ?? ''] ?? Number.NaN));
  const sum = Math.round(milliseconds.reduce((total, each) => total + each, 0));
  return Number.isSafeInteger(sum) ? sum : null;
}

/**
 * Returns whether the unit is running, or `null` while it is starting or stopping. A reloading unit counts as running.
 */
export function runs({ activeState }: UnitState): boolean | null {
  if (activeState === 'activating' || activeState === 'deactivating') return null;
  return activeState === 'active' || activeState === 'reloading' || activeState === 'refreshing';
}

/** True unless the unit has stopped and stays so. A start that timed out can leave a queued job behind. */
export const isBusy = (state: UnitState): boolean => runs(state) !== false || state.hasJob;

/** Returns why this host cannot start the unit at all, or `null` if the unit is loaded. */
export function unusable(unit: string, { loadState, loadError }: UnitState): string | null {
  switch (loadState) {
    case 'loaded':
      return null;
    case 'not-found':
      return t`this host has no unit ${unit}`;
    case 'masked':
      return t`the unit ${unit} is masked on this host; run \`systemctl unmask ${unit}\``;
    default:
      return t`systemd cannot load the unit ${unit}: ${loadError || loadState}`;
  }
}

const resultTexts = (): Readonly<Record<string, string>> => ({
  timeout: t`the unit hit one of its systemd timeouts`,
  watchdog: t`the unit's systemd watchdog timed out`,
  signal: t`the unit's process was killed by a signal`,
  'core-dump': t`the unit's process crashed`,
  'oom-kill': t`a process of the unit was killed for lack of memory`,
  protocol: t`the service did not follow the startup protocol that its unit type requires`,
  resources: t`systemd lacked the resources to start the unit`,
  'start-limit-hit': t`the unit hit its start rate limit`,
});

/**
 * Explains why a unit is not running although its start succeeded. The argument is systemd's most recent log output
 * about the unit.
 */
export function startWithoutEffect(systemdLog: string): string {
  // If systemd skipped the unit because of an unmet condition, only its log names that condition. The unit's properties
  // do not, because systemd unloads inactive units.
  const skipped = systemdLog.split('\n').findLast((line) => line.includes('skipped'));
  if (skipped !== undefined) return skipped.trim();
  return t`the unit exited after starting, so it cannot be monitored (a oneshot unit needs RemainAfterExit=yes)`;
}

/**
 * Explains why a unit stopped running, from its properties and `errorLine`, the most informative line of its output.
 */
export function unitFailure({ activeState, result, exitStatus }: UnitState, errorLine: string): string {
  if (activeState !== 'failed') return t`the unit is inactive: it exited or was stopped outside the cluster`;
  const what =
    result === 'exit-code' ? t`the unit's process exited with code ${exitStatus}` : (resultTexts()[result] ?? result);
  return errorLine === '' ? what : `${errorLine} (${what})`;
}

/** Returns the OCF monitor exit code for a unit that is neither starting nor stopping. */
export const monitorExitCode = (state: UnitState): number => {
  if (runs(state)) return OCF_EXIT.success;
  return state.activeState === 'maintenance' ? OCF_EXIT.genericError : OCF_EXIT.notRunning;
};
