/** Checks that every test is in the release gate or in a scheduled check, and tests their runner with fake steps. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../tools/scripts/table.ts';
import { pageAt } from '../documentation/command-lines.ts';
import { ciSteps } from '../release-check/ci-steps.ts';
import { GATE } from '../release-check/gate.ts';
import { Results, treeOf } from '../release-check/results.ts';
import { runSteps } from '../release-check/run-steps.ts';
import { scheduledChecks } from '../release-check/scheduled.ts';
import { isSelectedBy, minutesOf, type Step } from '../release-check/steps.ts';
import { verdictOf } from '../release-check/verdict.ts';
import { partsOf } from '../slow-parts.ts';
import { filesOf } from '../suites.ts';
import { ROOT } from './repository.ts';

describe('the gate and the scheduled checks', () => {
  const checks = scheduledChecks();
  const scheduled = checks.flatMap(({ steps }) => steps);
  const steps = [...GATE, ...scheduled];
  const commands = steps.map(({ command }) => command.replace(/ --jobs \d+/, ''));
  const isRun = (start: string): boolean => commands.some((command) => `${command} `.includes(`${start} `));

  it('run every end-to-end test, benchmark, soak, fuzzer and comparison', () => {
    const programs = ['e2e', 'bench', 'soak', 'fuzz', 'compare'].flatMap((name) =>
      Object.keys(SCRIPTS[name]?.commands ?? expect.unreachable()).map((word) => `pnpm ${name} ${word}`),
    );
    const shellScripts = readdirSync(join(ROOT, 'test/release-check')).filter((file) => file.endsWith('.sh'));
    const unused = [...programs, ...shellScripts, 'pnpm mutate', 'pnpm audit'].filter((each) => !isRun(each));
    // That program only prints the details of a comparison that the quick suite makes.
    expect(unused, 'add a step to test/release-check/scheduled.ts').toEqual(['pnpm compare conformance']);
  });

  it('run each step of CI, or a larger form of it', () => {
    const replaced = ciSteps().filter(({ command }) => !commands.includes(command));
    // The runner installs the software. The tests before and after this one cover the others.
    expect(replaced.map(({ command }) => command.split(' ', 3).join(' ')).toSorted()).toEqual([
      'pnpm bench failover',
      'pnpm compare build',
      'pnpm e2e chaos',
      'pnpm lab packages',
      'pnpm sim --mutants',
      'pnpm test slow',
    ]);
  });

  it('run each mutant in exactly one command', () => {
    const mutants = readdirSync(join(ROOT, 'packages/simulator/mutants')).map((file) => file.replace('.yaml', ''));
    const words = commands.flatMap((command) => command.split(' '));
    expect(mutants.filter((name) => words.filter((each) => each === name).length !== 1)).toEqual([]);
  });

  it('run each file of the slow suite once in the gate', () => {
    const slow = filesOf('slow');
    const files = GATE.flatMap(({ command }) => {
      const [, part, count, file] = /pnpm test slow (?:--shard=(\d+)\/(\d+)|(\S+))$/.exec(command) ?? [];
      return part ? partsOf(slow, Number(count))[Number(part) - 1] : (file ?? []);
    });
    expect(files.toSorted()).toEqual(slow);
  });

  it.each(['.', 'test', 'tools', 'packages/simulator'])('audit no library of %s, which does not ship', (directory) => {
    const { dependencies = {} } = JSON.parse(readFileSync(join(ROOT, directory, 'package.json'), 'utf8'));
    const libraries = Object.keys(dependencies).filter((name) => !name.startsWith('@nyx/'));
    expect(libraries, 'move them to devDependencies').toEqual([]);
  });

  it('have distinct names that select only themselves, and that do not depend on the commit', () => {
    expect(new Set(steps.map(({ name }) => name)).size).toBe(steps.length);
    for (const { name } of steps) expect(name).toMatch(/^[a-z]+(-[a-z]+|-\d{1,3})*$/);
    for (const list of [GATE, scheduled]) {
      for (const step of list) expect(list.filter((each) => isSelectedBy(each, step.name))).toEqual([step]);
    }
    for (const check of checks) expect(scheduled.filter((each) => isSelectedBy(each, check.name))).toEqual(check.steps);
  });

  it('have estimates below 100 minutes for the gate, and well below 6 hours for a hosted job', () => {
    expect(minutesOf(GATE)).toBeLessThanOrEqual(90);
    for (const check of checks) expect(minutesOf(check.steps), check.name).toBeLessThanOrEqual(170);
  });

  it('have a hosted job for each check', () => {
    const [jobs = ''] = /\["[a-z][^\]]*\]/.exec(pageAt('.github/workflows/scheduled.yml')) ?? [];
    expect(JSON.parse(jobs)).toEqual(checks.map(({ name }) => name));
  });

  it('keep the result of a short soak apart from that of a long one', () => {
    expect(scheduledChecks(30).at(-1)?.steps).toMatchObject([
      { name: 'soak-30-minutes', command: 'pnpm soak cluster --minutes 30' },
    ]);
  });
});

const fake = (name: string, command: string): Step => ({ name, minutes: 1, command });

const PARTLY = '↓ a.test.ts (2 tests | 2 skipped)\n✓ b.test.ts (5 tests)\n5 passed, 0 failed, 2 skipped\n';
it.each([
  ['succeeds', 'passed', 0, '5 passed, 0 failed\n', {}, '5 passed, 0 failed'],
  ['skips tests', 'skipped', 0, PARTLY, {}, '5 passed, 0 failed, 2 skipped in a.test.ts'],
  ['may skip tests', 'passed', 0, PARTLY, { maySkip: /^a/ }, '5 passed, 0 failed, 2 skipped in a.test.ts'],
  ['may skip only other tests', 'skipped', 0, PARTLY, { maySkip: /^b/ }, '5 passed, 0 failed, 2 skipped in a.test.ts'],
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

describe('the runner', () => {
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
    const table = readFileSync(results().writeTable('gate', [...steps, fake('other', '')]), 'utf8');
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
