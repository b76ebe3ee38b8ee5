import { expect, test } from 'vitest';
import {
  monitorExitCode,
  readUnitStates,
  runs,
  startWithoutEffect,
  timeSpanMs,
  type UnitState,
  unitFailure,
  unusable,
} from './unit-state.ts';

/** Sample output of `systemctl show` from systemd 252. */
const SHOWN = `TimeoutStartUSec=1min 30s
TimeoutStopUSec=infinity
Result=exit-code
ExecMainStatus=3
ControlGroup=/system.slice/web.service
InvocationID=e8c1
LoadState=loaded
LoadError=
ActiveState=failed
UnitFileState=disabled
Description=A = B
DropInPaths=/etc/systemd/system/web.service.d/a.conf /run/systemd/system/web.service.d/50-nyx.conf
Job=

TimeoutUSec=5s
LoadState=not-found
LoadError=org.freedesktop.systemd1.NoSuchUnit "Unit x.socket not found."
ActiveState=inactive
Job=812
`;

const state = (changes: Partial<UnitState>): UnitState => {
  const [first] = readUnitStates(SHOWN);
  if (!first) throw new Error('the sample must contain a unit');
  return { ...first, ...changes };
};

test('parses the properties of several units in order', () => {
  const [web, socket] = readUnitStates(SHOWN);
  expect(web).toMatchObject({
    activeState: 'failed',
    exitStatus: '3',
    controlGroup: '/system.slice/web.service',
    description: 'A = B',
    startLimitMs: 90_000,
    stopLimitMs: null,
    hasJob: false,
  });
  expect(web?.dropIns).toContain('/run/systemd/system/web.service.d/50-nyx.conf');
  expect(socket).toMatchObject({
    loadState: 'not-found',
    loadError: 'Unit x.socket not found.',
    startLimitMs: 5000,
    stopLimitMs: 5000,
    hasJob: true,
  });
});

test.each([
  ['1min 30s', 90_000],
  ['1h 2min 500ms', 3_720_500],
  ['1w', 604_800_000],
  ['0', null],
  ['infinity', null],
  ['', null],
])('parses the time span %j as %j ms', (text, expected) => {
  expect(timeSpanMs(text)).toBe(expected);
});

test.each([
  ['active', true, 0],
  ['reloading', true, 0],
  ['refreshing', true, 0],
  ['inactive', false, 7],
  ['failed', false, 7],
  ['maintenance', false, 1],
])('maps the unit state %s to a running state and a monitor exit code', (activeState, isRunning, exitCode) => {
  expect(runs(state({ activeState }))).toBe(isRunning);
  expect(monitorExitCode(state({ activeState }))).toBe(exitCode);
});

test('the running state of a starting or stopping unit is unknown', () => {
  for (const activeState of ['activating', 'deactivating']) expect(runs(state({ activeState }))).toBeNull();
});

test("the failure reason contains the unit's output and how the unit ended", () => {
  expect(unitFailure(state({}), 'cannot bind')).toBe("cannot bind (the unit's process exited with code 3)");
  expect(unitFailure(state({ result: 'oom-kill' }), '')).toBe('a process of the unit was killed for lack of memory');
  expect(unitFailure(state({ activeState: 'inactive' }), 'bye')).toContain('was stopped outside the cluster');
});

test('explains a start that left the unit inactive by an unmet condition or by the unit type', () => {
  const systemdLog =
    'Started web.\nweb.service was skipped because of an unmet condition check (ConditionPathExists=/x).';
  expect(startWithoutEffect(systemdLog)).toContain('ConditionPathExists=/x');
  expect(startWithoutEffect('Finished web.')).toContain('RemainAfterExit=yes');
});

test('explains why a unit cannot be loaded and how to fix it', () => {
  expect(unusable('web.service', state({}))).toBeNull();
  expect(unusable('web.service', state({ loadState: 'masked' }))).toContain('systemctl unmask web.service');
  expect(unusable('web.service', state({ loadState: 'bad-setting', loadError: 'no ExecStart' }))).toContain(
    'no ExecStart',
  );
});
