import { expect, test } from 'vitest';
import { startHazards, stopHazards } from './unit-hazards.ts';
import { readUnitStates, unitProperties } from './unit-state.ts';

test.each([
  ['static', 1],
  ['masked', 0],
])('a wanted local service that is %s causes %i warnings about the stop', (fileState, count) => {
  const units = readUnitStates(`Id=nfs-server.service\nWants=rpc-statd.service\n
Id=rpc-statd.service\nUnitFileState=${fileState}\nFragmentPath=/etc/systemd/system/rpc-statd.service`);
  const lookup = (names: readonly string[]) => units.filter(({ id }) => names.includes(id));
  expect(units.flatMap((unit) => stopHazards(unit, lookup))).toHaveLength(count);
});

test.each([
  ['nfs-server.service', 0],
  ['nfs-server.service multi-user.target', 1],
])('a bound part that is wanted by %s causes %i warnings about the start', (wantedBy, count) => {
  const unit = unitProperties('Id=nfs-server.service\nBoundBy=nfs-idmapd.service');
  const part = unitProperties(`Id=nfs-idmapd.service\nActiveState=active\nWantedBy=${wantedBy}`);
  expect(startHazards({ unit, starters: [part], busFiles: [], restartFiles: [] })).toHaveLength(count);
});
