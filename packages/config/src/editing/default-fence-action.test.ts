import { expect, test } from 'vitest';
import { defaultFenceAction } from './document-entries.ts';

test.each([
  ['the first power device', 'new: { agent: fence_apc }', true],
  ['a device beside one that reboots', 'old: { agent: fence_apc, action: reboot }, new: { agent: fence_apc }', true],
  ['a device beside one that keeps hosts off', 'old: { agent: fence_apc }, new: { agent: fence_apc }', false],
  ['a device with its own action', 'new: { agent: fence_apc, action: off }', false],
  ['a switch port', 'new: { agent: fence_brocade }', false],
  ['a device that unfences', 'new: { agent: fence_disk, unfence: true }', false],
])('fence-device add powers hosts on again only where that is new and safe: %s', (_, devices, reboots) => {
  const edit = { type: 'set', path: ['fencing', 'new', 'action'], text: 'reboot' };
  expect(defaultFenceAction(`fencing: { ${devices} }\n`, 'new')).toEqual(reboots ? [edit] : []);
});
