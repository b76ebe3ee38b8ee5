/** Tests the help of every command and the messages for invalid command lines. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { argumentRange } from '../src/arguments/command-line.ts';
import { ENTRIES } from '../src/command-table.ts';
import { nyxctlFixture, runHere } from './nyxctl-fixture.ts';

describe('the nyxctl process', () => {
  it('prints a usage error on stderr and exits with 2', async () => {
    const fixture = nyxctlFixture();
    const { code, stdout, stderr } = await fixture.run('sttus');
    await fixture.remove();
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toBe('nyxctl: Unknown command "sttus".\n  Did you mean nyxctl status?\n');
  });

  it('prints only its version for --version', async () => {
    const fixture = nyxctlFixture();
    const finished = await fixture.run('--version');
    await fixture.remove();
    const { version } = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8')) as {
      version: string;
    };
    expect(finished).toEqual({ code: 0, stdout: `nyxctl ${version}\n`, stderr: '' });
  });
});

describe('an invalid command line exits with 2 and suggests a correction', () => {
  it.each([
    [['sttus'], 'Did you mean nyxctl status?'],
    [['stat'], 'Did you mean nyxctl status?'],
    [['drain', 'alpha'], 'Did you mean nyxctl standby?'],
    [['rehearse', '--yes'], 'Did you mean nyxctl failover test?'],
    [['resource', 'disable', 'web'], 'Did you mean nyxctl stop?'],
    [['fence', 'status'], 'Did you mean nyxctl fence-device list?'],
    [['fence', 'alpha', '--confirm=alpha'], 'To fence a node: nyxctl node fence NODE --confirm=NODE'],
    [['failover'], 'Available commands: nyxctl failover test.'],
    [['cluster', 'stop'], 'To stop only this node: nyxctl daemon stop'],
    [['stop', 'web', '-m', 'why'], 'Did you mean --reason?'],
    [['why', 'web', '--role', 'promoted'], '--role requires a node.'],
    [['status', '--wach'], 'Did you mean --watch?'],
    [['token', 'lst'], 'Did you mean nyxctl token list?'],
    [['config'], 'Available commands: nyxctl config show, nyxctl config check, '],
    [['move'], 'Usage: nyxctl move RESOURCE [NODE]'],
    [['move', 'a', 'b', 'c'], 'Unexpected argument "c" for move.'],
    [['standby'], 'Specify a node or --all.'],
    [['standby', 'nyx-primary', '--all'], '--all cannot be combined with node names.'],
    [['move', 'res_ip', '--timeout', '20'], 'Invalid duration for --timeout: 20.'],
    [['move', 'res_ip', '--timeout'], '--timeout requires a value: --timeout DURATION'],
    [['move', 'res_ip', '--timeout', '--no-wait'], '--timeout requires a value'],
    [['move', 'res_ip', '--no-wait', '--timeout', '1s'], '--no-wait and --timeout cannot be used together.'],
    [['status', '--json=yes'], '--json does not take a value.'],
    [['events', '--since', 'yesterday'], 'Invalid value for --since: yesterday.'],
    [['node', 'fence', 'nyx-secondary'], 'To confirm: nyxctl node fence nyx-secondary --confirm=nyx-secondary'],
    [['token', 'create', 'x', '--role', 'root'], 'Use viewer, operator or administrator.'],
    [['status', '--url', 'https://a:2224'], '--url requires --token-file and --fingerprint.'],
    [['status', '--url', 'http://a:2224'], 'Use the form https://NODE:2224'],
    [['status', '--fingerprint', 'ab'], '--token-file and --fingerprint require --url.'],
    [['frobnicate'], 'List the commands: nyxctl --help'],
    [['events', '--quxify'], 'See: nyxctl events --help'],
    [['config', 'diff', 'yesterday'], 'Invalid version number: yesterday.'],
    [['votes', 'expect', '0'], 'Invalid number of votes: 0.'],
    [['votes', 'expect', 'all'], 'Use a whole number of 1 or more.'],
  ])('%j', async (argv, said) => {
    const { code, stdout, stderr } = await runHere(...argv);
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toContain(said);
  });
});

it.each([
  ['', 0, 0],
  ['RESOURCE [NODE]', 1, 2],
  ['NODE --confirm=NODE', 1, 1],
  ['[--confirm=NODE[,NODE...]]', 0, 0],
  ['NODE... | --all', 0, Number.POSITIVE_INFINITY],
  ['[-- WORD...]', 0, Number.POSITIVE_INFINITY],
  ['RESOURCE AGENT [KEY=VALUE...]', 2, Number.POSITIVE_INFINITY],
])('the usage "%s" allows %d to %d arguments', (usage, ...range) => {
  expect(argumentRange(usage)).toEqual(range);
});

describe('help', () => {
  it('fits one screen with the next prompt, and names only commands and groups that exist', async () => {
    const { stdout } = await runHere('--help');
    await expect(stdout).toMatchFileSnapshot('golden/help-short.txt');
    expect(stdout.split('\n').length).toBeLessThanOrEqual(24);
    for (const name of [...stdout.matchAll(/^ {2}(.+?) {2}/gm)].flatMap(([, label = '']) => label.split(', '))) {
      const isNamed = (words: string) => (name.endsWith('...') ? words.startsWith(name.slice(0, -3)) : words === name);
      expect(
        ENTRIES.some(({ words }) => isNamed(words)),
        name,
      ).toBe(true);
    }
  });

  it('lists every command with --all', async () => {
    const { code, stdout } = await runHere('--help', '--all');
    expect(code).toBe(0);
    await expect(stdout).toMatchFileSnapshot('golden/help.txt');
    for (const { words } of ENTRIES) expect(stdout).toContain(`  ${words} `);
  });

  it('for each command fits 80 columns and lists its options', async () => {
    const sections: string[] = [];
    for (const words of ENTRIES.map((entry) => entry.words).toSorted()) {
      const { code, stdout } = await runHere(...words.split(' '), '--help');
      expect.soft(code, words).toBe(0);
      expect.soft(Math.max(...stdout.split('\n').map((line) => line.length)), words).toBeLessThanOrEqual(80);
      sections.push(`==> ${words} <==\n${stdout}`);
    }
    await expect(sections.join('\n')).toMatchFileSnapshot('golden/help-commands.txt');
  });
});

describe('help for a command group', () => {
  it.each([[['resource', '--help']], [['help', 'resource']]])(
    '%j lists the commands with their summaries',
    async (argv) => {
      const { code, stdout } = await runHere(...argv);
      expect(code).toBe(0);
      for (const { words, summary } of ENTRIES.filter((entry) => entry.words.startsWith('resource '))) {
        expect(stdout).toMatch(new RegExp(`^nyxctl ${words} +${summary}$`, 'm'));
      }
    },
  );
});

describe('the nyxctl reference page', () => {
  const page = readFileSync(new URL('../../../docs/reference/nyxctl.md', import.meta.url), 'utf8');

  it.each(ENTRIES.map(({ words }) => words))('describes %s', (words) => {
    expect(page).toContain(`nyxctl ${words}`);
  });

  it('shows a status screen that matches the real output', () => {
    const golden = readFileSync(new URL('golden/status-lostUnfencedStatus.txt', import.meta.url), 'utf8');
    const shown = page.split('```\n')[1] ?? '';
    expect(golden.startsWith(shown)).toBe(true);
    expect(shown.length).toBeGreaterThan(500);
  });
});
