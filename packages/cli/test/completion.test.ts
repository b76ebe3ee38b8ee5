/** Tests bash completion. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nyxctlFixture, runHere } from './nyxctl-fixture.ts';

const fixture = nyxctlFixture();
const DOCUMENT = `fencing: { power: { agent: fence_apc } }
alerts: { chat: { to: mail } }
`;
fixture.service.documents = [
  { version: 4, at: '2026-01-01T12:00:00.000Z', by: 'alice', reason: '', origin: 'nyx.yaml', document: DOCUMENT },
];
beforeAll(() => fixture.startApi());
afterAll(() => fixture.remove());

const offered = async (...words: string[]): Promise<readonly string[]> =>
  (await fixture.ask('completion', '--', ...words)).stdout.split('\n').filter((line) => line !== '');

describe('completion', () => {
  it.each<[string[], string[]]>([
    [['st'], ['status', 'standby', 'stop', 'start']],
    [
      ['config', 's'],
      ['show', 'schema'],
    ],
    [
      ['maintenance', ''],
      ['on', 'off'],
    ],
    [['standby', 'nyx-p'], ['nyx-primary']],
    [['move', 'nyx-'], ['nyx-service']],
    [
      ['move', 'nyx-service', ''],
      ['nyx-primary', 'nyx-secondary'],
    ],
    [['move', '--timeout', '5s', 'nyx-service', 'nyx-s'], ['nyx-secondary']],
    [
      ['maintenance', 'on', 'nyx-'],
      ['nyx-primary', 'nyx-secondary', 'nyx-service'],
    ],
    [
      ['cleanup', '--node', ''],
      ['nyx-primary', 'nyx-secondary'],
    ],
    [['standby', '--a'], ['--all']],
    [['fence-device', 'un'], ['unset']],
    [['--socket', '/run/x', 'standby', 'nyx-p'], ['nyx-primary']],
    [['standby', '--reason', 'why', 'nyx-p'], ['nyx-primary']],
    [['stop', '--reason', 'why', 'nyx-'], ['nyx-service']],
    [['node', 'fence', 'nyx-primary', '--confirm=nyx-p'], ['--confirm=nyx-primary']],
    [['fence-device', 'test', ''], ['power']],
    [['alert', 'remove', ''], ['chat']],
    [
      ['what-if', '--graph', ''],
      ['dot', 'json'],
    ],
    [['what-if', '--op-fail', ''], []],
    [['config', 'rollback', ''], ['4']],
    [
      ['user', 'add', '--role', ''],
      ['viewer', 'operator', 'administrator'],
    ],
    [
      ['agents', ''],
      ['ocf:heartbeat:IPaddr2', 'fence_ipmilan'],
    ],
    [['resource', 'add', ''], []],
    [['resource', 'add', 'vip', ''], ['ocf:heartbeat:IPaddr2']],
    [
      ['resource', 'add', 'vip', 'ocf:heartbeat:IPaddr2', 'i'],
      ['is-managed=', 'ip='],
    ],
    [['fence-device', 'add', 'power', ''], ['fence_ipmilan']],
    [
      ['alert', 'add', 'chat', 'm'],
      ['mattermost', 'mail'],
    ],
    [['resource', 'set', 'nyx-service', 'sti'], ['stickiness=']],
    [['node', 'unset', 'nyx-primary', 'v'], ['votes']],
    [['options', 'set', 'without'], ['without-quorum=']],
    [['constraint', 'add', 'co'], ['colocate']],
    [['constraint', 'add', 'locate', 'nyx-service', 'prefer', 'nyx-p'], ['nyx-primary']],
    [['what-if', 'node', 'nyx-p'], ['nyx-primary']],
    [['config', 'apply', ''], []],
    [['frobnicate', ''], []],
  ])('completes %j to %j', async (words, expected) => {
    expect(await offered(...words)).toEqual(expected);
  });

  it('completes commands and options without a cluster', async () => {
    const { code, stdout } = await runHere('--socket', '/nonexistent', 'completion', '--', 'move', '--t');
    expect([code, stdout]).toEqual([0, '--timeout\n--token-file\n']);
  });

  it.each([
    ['nyxctl conf', 'conf', 'config'],
    ['nyxctl maintenance ', '', 'on off'],
    ['nyxctl agents ocf:h', 'h', 'heartbeat:IPaddr2'],
    ['nyxctl recover --confirm=nyx-p', 'nyx-p', 'nyx-primary'],
  ])('completes "%s" in bash, which passes "%s" as the last word', async (line, last, expected) => {
    const program = fileURLToPath(new URL('../src/nyxctl.ts', import.meta.url));
    const script = `nyxctl() { "${process.execPath}" "${program}" ${fixture.sockets.join(' ')} "$@"; }
source <(nyxctl completion)
COMP_LINE='${line}'; COMP_POINT=${line.length}; _nyxctl nyxctl '${last}'; echo "\${COMPREPLY[*]}"`;
    expect((await promisify(execFile)('bash', ['-c', script])).stdout).toBe(`${expected}\n`);
  });
});
