/** Tests the transitions of `what-if` on a CIB, a configuration file and a live cluster, and its errors. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture, runHere, timeless } from './nyxctl-fixture.ts';
import { CIB, CIB_NOTE, CONFIGURATION } from './sample-clusters.ts';

let fixture: NyxctlFixture;
let cib: string;
let configuration: string;
beforeAll(() => {
  fixture = nyxctlFixture();
  cib = join(fixture.directory, 'cib.xml');
  configuration = join(fixture.directory, 'draft.yaml');
  writeFileSync(cib, CIB);
  writeFileSync(configuration, CONFIGURATION);
});
afterAll(() => fixture.remove());

const golden = (name: string): string => `golden/simulate-${name}.txt`;

describe('simulating from a file', () => {
  it.each([
    ['a node lost', ['node east unclean', '--run'], 'node-lost'],
    ['a fencing that fails', ['node east unclean', '--fencing-fail', 'east', '--run'], 'fencing-fails'],
    ['a monitor that failed', ['web_monitor_10s@east=not-running', '--scores'], 'monitor-failed'],
    ['a start that fails once', ['node east standby', '--op-fail', 'web_start_0@west=1', '--run'], 'start-fails'],
    ['nothing', [], 'nothing'],
  ])('%s', async (_what, argv, name) => {
    const { code, stdout, stderr } = await runHere('what-if', '--cib', cib, '--at', '2026-01-01T00:00:00Z', ...argv);
    expect(stderr).toBe(CIB_NOTE);
    expect(code).toBe(name === 'fencing-fails' ? 1 : 0);
    await expect(stdout).toMatchFileSnapshot(golden(name));
  });

  it('starts with no resources running for a configuration file', async () => {
    const { code, stdout } = await runHere('what-if', '--config', configuration, '--run');
    expect(code).toBe(0);
    await expect(stdout).toMatchFileSnapshot(golden('configuration'));
  });

  it.each([
    ['set east rack=b', 'rack of east is b'],
    ['unset east rack', 'east has no attribute rack'],
    ['utilization east cpu=4', 'cpu of east is 4'],
    ['move service to west', /Move +web/],
  ])('takes the same changes as the summary: %s', async (change, said) => {
    expect((await runHere('what-if', '--cib', cib, change, '--transition')).stdout).toMatch(said);
  });

  it('draws a graph in which every name is quoted', async () => {
    const { stdout } = await runHere('what-if', '--cib', cib, 'node east standby', '--graph', 'dot');
    await expect(stdout).toMatchFileSnapshot('golden/simulate-graph.dot');
    for (const line of stdout.trim().split('\n').slice(1, -1)) {
      expect(line).toMatch(/^ {2}"[^"]+" (?:-> "[^"]+"|\[ .* \])$/);
    }
  });

  it('prints the same plan as JSON', async () => {
    const { stdout } = await runHere('what-if', '--cib', cib, 'node east standby', '--transition', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      settled: null,
      after: null,
      transitions: [
        {
          summary: [
            { verb: 'Move', resource: 'disk' },
            { verb: 'Move', resource: 'web' },
          ],
        },
      ],
    });
  });
});

describe('a live cluster', () => {
  it('is simulated through its API, with the same output format as a file', async () => {
    await fixture.startApi();
    const { code, stdout } = await fixture.ask('what-if', 'node nyx-primary unclean', '--run');
    expect(code).toBe(0);
    await expect(stdout).toMatchFileSnapshot(golden('live'));
  });

  it('rejects an unknown node', async () => {
    const { code, stderr } = await fixture.ask('what-if', 'node nyx-primry down', '--transition');
    expect(code).toBe(4);
    expect(stderr).toContain('there is no node "nyx-primry"');
    expect(stderr).toContain('Did you mean "nyx-primary"?');
  });
});

describe('invalid input is rejected with a clear message', () => {
  it.each([
    [['--op-fail', 'web@east=1'], 1],
    [['web_start_0@east=crashed'], 1],
    [['unset eest rack'], 4],
    [['utilization east cpu=many'], 1],
    [['--at', 'tomorrow'], 2],
    [['--graph', 'svg'], 2],
    [['--graph', 'dot', '--json'], 2],
    [['--config', 'draft.yaml'], 2],
    [['node eest down'], 4],
    [['--op-fail=wbe_start_0@east=1'], 4],
  ])('%j', async (argv, exit) => {
    const { code, stdout, stderr } = await runHere('what-if', '--cib', cib, ...argv);
    expect([code, stdout]).toEqual([exit, argv.includes('--json') ? expect.stringContaining('NYX_CLI_USAGE') : '']);
    await expect(stderr).toMatchFileSnapshot(
      golden(`refused-${/[a-z][a-z-]+/.exec(argv[0] ?? '')?.[0]}-${argv.length}-${exit}`),
    );
  });

  it.each([
    ['no document', 'not xml at all'],
    ['another document', '<html/>'],
    ['a damaged document', CIB.replace('</nodes>', '')],
    ['a document with entities', `<!DOCTYPE cib [<!ENTITY a "a">]>${CIB}`],
  ])('%s', async (what, text) => {
    const path = join(fixture.directory, 'damaged.xml');
    writeFileSync(path, text);
    const { code, stdout, stderr } = await runHere('what-if', '--cib', path);
    expect([code, stdout]).toEqual([1, '']);
    await expect(timeless(stderr, fixture)).toMatchFileSnapshot(golden(`refused-${what.replaceAll(' ', '-')}`));
  });
});
