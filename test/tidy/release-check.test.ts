/** Checks that every special test belongs to a procedure, and tests the release check with fake steps. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { pageAt } from '../documentation/command-lines.ts';
import { Results, treeOf } from '../release-check/results.ts';
import { runSteps } from '../release-check/run-steps.ts';
import { isSelectedBy, releaseSteps, type Step } from '../release-check/steps.ts';
import { verdictOf } from '../release-check/verdict.ts';
import { filesOf } from '../suites.ts';
import { ROOT } from './repository.ts';

describe('the steps of the release check', () => {
  const steps = releaseSteps();
  const scripts: Record<string, string> = JSON.parse(pageAt('package.json')).scripts;
  const commands = steps.map(({ command }) => command).join('\n');
  const scriptsIn = (text: string): string[] =>
    [...text.matchAll(/\bpnpm ([a-z][\w:-]*)/g)].map(([, name = '']) => name);

  it('run every test, benchmark and comparison that is not among the first commands of CONTRIBUTING.md', () => {
    const everyday = pageAt('CONTRIBUTING.md').split('\n## ')[0] ?? '';
    const used = scriptsIn(commands + everyday);
    const unused = Object.keys(scripts).filter(
      (name) => /^(test|bench|soak|fuzz|compare):/.test(name) && !used.includes(name),
    );
    expect(unused, 'add a step to test/release-check/steps.ts, or delete the script').toEqual([]);
  });

  it('run only scripts that exist', () => {
    expect(scriptsIn(commands).filter((name) => name !== 'audit' && !(name in scripts))).toEqual([]);
  });

  it('run each file of the slow suite and each mutant', () => {
    const mutants = readdirSync(join(ROOT, 'packages/simulator/mutants')).map((file) => file.replace('.yaml', ''));
    const words = `${commands} test/namespaces/ansible.test.ts`.split(/\s/);
    expect([...filesOf('slow'), ...mutants].filter((word) => !words.includes(word))).toEqual([]);
  });

  it('have names that select only themselves, and that do not depend on the commit', () => {
    for (const step of steps) {
      expect(step.name).toMatch(/^[a-z]+(-[a-z]+|-\d{1,3})*$/);
      expect(steps.filter((each) => isSelectedBy(each, step.name))).toEqual([step]);
    }
  });
});

const fake = (name: string, command: string): Step => ({ name, minutes: 1, command });

const PARTLY = '↓ a.test.ts (2 tests | 2 skipped)\n✓ b.test.ts (5 tests)\n5 passed, 0 failed, 2 skipped\n';
it.each([
  ['succeeds', 'passed', 0, '5 passed, 0 failed\n', {}, '5 passed, 0 failed'],
  ['skips tests', 'skipped', 0, PARTLY, {}, '5 passed, 0 failed, 2 skipped in a.test.ts'],
  ['may skip tests', 'passed', 0, PARTLY, { maySkipTests: true }, '5 passed, 0 failed, 2 skipped'],
  ['fails and skips tests', 'failed', 1, `FAILED c.test.ts\n${PARTLY}`, {}, 'exit status 1: FAILED c.test.ts'],
  ['exits with 3', 'skipped', 3, 'Install QEMU.\n ELIFECYCLE Command failed.\n', {}, 'Install QEMU.'],
  ['reports an unreachable service', 'skipped', 1, 'no registry\nbye\n', { unavailable: /no registry/ }, 'no registry'],
  [
    'fails for another reason',
    'failed',
    1,
    '2 advisories\n',
    { unavailable: /no registry/ },
    'exit status 1: 2 advisories',
  ],
  ['times out', 'failed', 124, '5 passed, 0 failed\n', {}, 'the step did not end before its deadline'],
  ['is killed', 'failed', null, '', {}, 'killed: no output'],
] as const)('a step that %s counts as %s', (_, outcome, status, output, more, note) => {
  expect(verdictOf({ ...fake('step', ''), ...more }, status, output)).toEqual({ outcome, note });
});

describe('a release check', () => {
  let repository: string;
  const commit = (): unknown =>
    execFileSync(
      'sh',
      ['-ec', 'git add . && git -c user.name=t -c user.email=t@localhost commit -q --no-gpg-sign -m t'],
      {
        cwd: repository,
      },
    );
  const results = (): Results => new Results(repository, treeOf(repository) ?? expect.unreachable());
  /** Returns how the check ended, and the names of the steps that it started. */
  async function check(steps: readonly Step[], signal = new AbortController().signal) {
    const started: string[] = [];
    const end = await runSteps(steps, results(), signal, (line) =>
      started.push(...(/^.*(?=: about)/.exec(line) ?? [])),
    );
    return { end, started };
  }

  beforeEach(() => {
    repository = mkdtempSync(join(tmpdir(), 'nyx-release-check-'));
    writeFileSync(join(repository, '.gitignore'), '.cache\n');
    execFileSync('git', ['init', '--quiet'], { cwd: repository, stdio: 'ignore' });
    commit();
    return () => rmSync(repository, { recursive: true });
  });

  it('repeats only the steps that did not pass, after the new ones, and keeps earlier failures in the table', async () => {
    const steps = [
      fake('flaky', 'test -e .cache/tried || { touch .cache/tried; exit 1; }'),
      fake('good', 'true'),
      fake('impossible', 'echo "needs a | b"; exit 3'),
      fake('new', 'echo broken; false'),
    ];
    await check(steps.slice(0, 3));
    expect(await check(steps)).toEqual({ end: 'finished', started: ['new', 'flaky', 'impossible'] });
    const table = readFileSync(results().writeTable([...steps, fake('other', '')]), 'utf8');
    expect(table).toContain('2 passed, 1 failed, 1 skipped, 1 not run');
    expect(
      table
        .replaceAll(/\d+ s \| [\d.]+ \| /g, '')
        .split('\n')
        .slice(6, -1),
    ).toEqual([
      '| flaky | passed (earlier failures: 1) |  |',
      '| good | passed |  |',
      '| impossible | skipped | needs a \\| b |',
      '| new | failed | exit status 1: broken |',
      '| other | not run |  |  |  |',
    ]);
  });

  it('loses only the current step when it is interrupted, and waits for that step to clean up', async () => {
    const lab = join(repository, '.cache', 'lab');
    const child = `trap 'rm ${lab}; exit' TERM; tail -f /dev/null & touch ${lab}; wait`;
    const steps = [fake('first', 'true'), fake('endless', `(${child}) & wait`), fake('last', 'true')];
    const interruption = new AbortController();
    const running = check(steps, interruption.signal);
    await expect.poll(() => existsSync(lab), { timeout: 50_000 }).toBe(true);
    interruption.abort();
    expect((await running).end).toBe('interrupted');
    expect(existsSync(lab)).toBe(false);
    expect(steps.map(results().outcomeOf)).toEqual(['passed', 'not run', 'not run']);
  });

  it('gives no result to a tree that changes during a step, and no earlier result to the changed tree', async () => {
    const steps = [fake('good', 'true'), fake('writer', 'touch file')];
    const before = results();
    expect((await check(steps)).end).toBe('tree-changed');
    expect(steps.map(before.outcomeOf)).toEqual(['passed', 'not run']);
    expect(treeOf(repository)).toBeNull();
    commit();
    expect(await check(steps)).toEqual({ end: 'finished', started: ['good', 'writer'] });
  });
});
