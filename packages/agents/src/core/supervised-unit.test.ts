import { describe, expect, it } from 'vitest';
import { isResourceProcess, restartStep, serviceOf } from './supervised-unit.ts';
import { readUnitStates } from './unit-state.ts';

const MANAGED = 'DropInPaths=/run/systemd/system/any.d/50-nyx.conf';
const times = (start: number, stop: number, exit: number): string =>
  `ExecMainStartTimestampMonotonic=${start} ActiveExitTimestampMonotonic=${stop} ExecMainExitTimestampMonotonic=${exit}`;

/** `app` has failed and requires the running `db`, unless their properties say otherwise. */
function stepWith({ app = '', db = '', shutdown = '', configuration = '', wasTerminated = false }): string {
  const printed = [
    `Id=app.service LoadState=loaded ActiveState=failed ${app}`,
    `Id=db.service ActiveState=active ${db}`,
    `Id=shutdown.target ActiveState=inactive ${shutdown}`,
  ];
  const units = readUnitStates(printed.join('\n\n').replaceAll(' ', '\n'));
  const lookup = (names: readonly string[]) => units.filter(({ id }) => names.includes(id));
  return restartStep({ name: 'app.service', requirements: ['db.service'] }, wasTerminated, lookup, configuration).type;
}

describe('the unit of a supervised program', () => {
  it.each([
    ['has crashed', { app: times(1, 3, 2) }],
    ['has failed to start after an earlier run', { app: times(2, 1, 3) }],
    ["has obeyed the ring's SIGTERM", { app: 'ActiveState=inactive', wasTerminated: true }],
    ['only requires a resource', { app: 'Requires=db.service', db: MANAGED }],
    ['is named only in a comment', { configuration: ' # agent: systemd:app\nagent: systemd:apple' }],
  ])('is started if it %s', (_, facts) => expect(stepWith(facts)).toBe('start'));

  it.each([
    ['has exited successfully', { app: 'ActiveState=inactive' }],
    ['has failed during a stop', { app: times(1, 2, 3), wasTerminated: true }],
    ['is masked', { app: 'LoadState=masked' }],
    ['is a resource on this node', { app: MANAGED }],
    ['is a resource on another node', { configuration: 'app: { agent: "systemd:app" }' }],
    ['is a part of a resource', { app: 'PartOf=db.service', db: MANAGED }],
    ['is bound to a resource', { app: 'BindsTo=db.service', db: `${MANAGED} BoundBy=app.service` }],
    ['is activated by a resource', { app: 'TriggeredBy=db.service', db: MANAGED }],
    ['has lost a requirement', { db: 'ActiveState=inactive' }],
    ['has failed during a shutdown', { shutdown: 'Job=7' }],
  ])('is not started if it %s', (_, facts) => expect(stepWith(facts)).toBe('declined'));

  it.each([
    ['cleans up', { app: 'ActiveState=deactivating' }],
    ['is about to stop a requirement', { db: 'Job=7' }],
  ])('waits while systemd %s', (_, facts) => expect(stepWith(facts)).toBe('wait'));

  it.each([
    ['0::/system.slice/system-app.slice/app@one.service/main\n', 'app@one.service'],
    ['1:name=systemd:/system.slice/_cpu.service\n0::/\n', 'cpu.service'],
    ['0::/user.slice/user@0.service/app.slice/app.service\n', 'user@0.service'],
    ['0::/machine.slice/guest.scope/system.slice/app.service\n', null],
  ])('is the outermost unit of the cgroup %j', (groups, unit) => expect(serviceOf(groups)).toBe(unit));

  it('does not matter if an agent has started the process', () => {
    expect(isResourceProcess('0::/system.slice/nyxd.service/nyx-resources/web\n', '')).toBe(true);
    expect(isResourceProcess('0::/\n', 'OCF_RESOURCE_INSTANCE=web\0')).toBe(true);
    expect(isResourceProcess('0::/\n', 'HOME=/root\0')).toBe(false);
  });
});
