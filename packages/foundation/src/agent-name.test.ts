import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listedAgents, parseAgentName, systemdUnit } from './agent-name.ts';
import { NyxError } from './errors/nyx-error.ts';

test.each([
  ['ocf:heartbeat:IPaddr2', { class: 'ocf', provider: 'heartbeat', type: 'IPaddr2' }],
  ['systemd:nginx@one.service', { class: 'systemd', type: 'nginx@one.service' }],
  ['lsb:nginx', { class: 'lsb', type: 'nginx' }],
  ['service:nginx', { class: 'service', type: 'nginx' }],
  ['fence_ipmilan', { class: 'fence', type: 'fence_ipmilan' }],
])('%s', (text, expected) => {
  expect(parseAgentName(text)).toEqual(expected);
});

test.each([
  '',
  'IPaddr2',
  'ocf:IPaddr2',
  'ocf:heartbeat:',
  'ocf:a:b:c',
  'ocf:..:sh',
  'ocf:a:.hidden',
  'lsb:a:b',
  'OCF:a:b',
  'fence_',
])('rejects %j', (text) => {
  expect(parseAgentName(text)).toBeInstanceOf(NyxError);
});

test.each([
  ['ocf:heartbeat:IPaddr2', ['ocf:heartbeat:IPaddr2']],
  ['lsb:nginx', ['lsb:nginx']],
  ['systemd:nginx', ['systemd:nginx']],
  ['systemd:nginx.service', ['systemd:nginx']],
  ['systemd:ssh.socket', ['systemd:ssh.socket']],
  ['systemd:getty@tty1.service', ['systemd:getty@tty1', 'systemd:getty@']],
  ['systemd:sync@a.b.timer', ['systemd:sync@a.b.timer', 'systemd:sync@.timer']],
  ['service:nginx', ['systemd:nginx', 'lsb:nginx']],
])('a host lists %s as one of %j', (agent, names) => {
  expect(listedAgents(agent)).toEqual(names);
});

test('adds .service to a unit name without a type', () => {
  expect(['nginx', 'nginx.service', 'node-1.2', 'data.mount'].map(systemdUnit)).toEqual([
    'nginx.service',
    'nginx.service',
    'node-1.2.service',
    'data.mount',
  ]);
});

test('no valid name can escape the agent directory', () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom('ocf:', 'a', ':', '/', '.', '..', '\0', 'fence_', '\n')), (pieces) => {
      const parsed = parseAgentName(pieces.join(''));
      if (parsed instanceof NyxError) return;
      const parts = parsed.class === 'ocf' ? [parsed.provider, parsed.type] : [parsed.type];
      for (const part of parts) expect(part).toMatch(/^[^./\0\n][^/\0\n]*$/);
    }),
  );
});
