import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { formatKeyFile, generateKey } from '@nyx/membership';
import { expect, onTestFinished, test } from 'vitest';
import { recordRingPort } from './ring-port.ts';
import { checkNodeFiles } from './upgrade-check.ts';

/** Checks a member that last ran on `port`, and whose configuration ends with `line`. */
async function check(port: number | null, line: string, changed: Readonly<Record<string, string>> = {}) {
  const directory = mkdtempSync(join(tmpdir(), 'nyx-upgrade-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const files = {
    'nyx.yaml': `cluster: web\nnodes: { one: { id: 1, links: [10.0.1.1] } }\nfencing: unfenced\nkey-file: ${directory}/key\n${line}`,
    key: formatKeyFile([generateKey()]),
    'node-name': 'one\n',
    'manager/state.log': '',
    ...changed,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text, { mode: 0o600 });
  }
  if (port !== null) await recordRingPort(directory, port, silentLog);
  return checkNodeFiles({
    configurationFile: join(directory, 'nyx.yaml'),
    stateDirectory: directory,
    runDirectory: directory,
  });
}

test.each([
  ['stays on the default port', 290, ''],
  ['names another port', 5405, 'ring-port: 290'],
  ['has a look-alike character', 290, 'resources: { r: { agent: lsb:r, parameters: { p: “a” } } }'],
  [
    'has a floating address twice',
    290,
    `resources:${['a', 'b'].map((id) => `\n  ${id}: { agent: ocf:heartbeat:IPaddr2, parameters: { ip: 10.0.2.9 } }`).join('')}`,
  ],
])('a node is accepted if it %s', (_, port, line) => expect(check(port, line)).resolves.toBeUndefined());

test.each([
  ['a default port that it has not used', 5405, '', {}, 'from port 5405 to UDP port 290'],
  ['a default port that it may not have used', null, '', {}, 'from an unknown port'],
  ['an unknown key', 290, 'later: true', {}, 'later'],
  ['a timing that contradicts its profile', 290, 'timing: { suspicion-timeout: 200ms }', {}, 'heartbeat intervals'],
  ['an error that only config check reports', 290, 'time-zone: Europe/Nowhere', {}, 'Europe/Nowhere'],
  ['another format of the cluster key', 290, '', { key: 'later' }, '/key'],
  ['another format of the state', 290, '', { 'manager/state.log': 'a later format' }, 'state.log'],
  ['another format of the sequence number', 290, '', { 'ring/ring-sequence': 'later' }, 'ring-sequence'],
  ['another format of the votes', 290, '', { 'ring/expected-votes': 'later' }, 'expected-votes'],
])('a node is refused with %s', (_, port, line, files, message) =>
  expect(check(port, line, files)).rejects.toThrow(message),
);
