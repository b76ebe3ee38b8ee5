/** Checks that this tree works without its Git history, and runs the commands that publish it as a new repository. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { requireCommand, runCommand } from '../../../tools/lab/system-command.ts';
import { pageAt } from '../../documentation/command-lines.ts';
import { ROOT } from '../../tidy/repository.ts';

const work = mkdtempSync(join(tmpdir(), 'nyx-publication-'));
const DEADLINE_MS = 600_000;

/** Returns the arguments of `env` that run a script in a directory below `work`, with a fixed identity for git. */
const inShell = (directory: string, script: string): readonly string[] => [
  ...['-C', join(work, directory), 'GIT_CONFIG_GLOBAL=/dev/null', 'GIT_AUTHOR_NAME=test', 'GIT_COMMITTER_NAME=test'],
  ...['EMAIL=test@localhost', 'sh', '-euc', script],
];
const shell = async (directory: string, script: string): Promise<string> =>
  (await requireCommand('env', inShell(directory, script))).trim();

async function expectSkippedComparisons(advice: string): Promise<void> {
  for (const comparison of ['build', 'plans']) {
    const script = `node_modules/.bin/node tools/scripts/run.ts compare ${comparison}`;
    const { status, stdout, stderr } = await runCommand('env', inShell('tree', script));
    expect([status, stdout + stderr]).toEqual([3, expect.stringMatching(`Skipped: the pinned commit .*${advice}`)]);
  }
}

beforeAll(async () => {
  await shell(
    '.',
    `mkdir tree && cd tree
    git -C '${ROOT}' ls-files -z --cached --others --exclude-standard |
      tar --create --directory='${ROOT}' --null --ignore-failed-read --files-from=- | tar --extract
    deploy/pnpm install --frozen-lockfile --prefer-offline`,
  );
}, DEADLINE_MS);

afterAll(() => rmSync(work, { recursive: true }));

describe('an unpacked archive', { timeout: DEADLINE_MS }, () => {
  it('skips the comparisons with a reason', () => expectSkippedComparisons('not a Git repository'));

  it('passes the tests that list its files and the steps of CI', async () => {
    await shell('tree', 'PATH=$PWD/node_modules/.bin:$PATH vitest run --project tidy suites.test release-check.test');
  });
});

describe('a repository with one commit', { timeout: DEADLINE_MS }, () => {
  beforeAll(() => shell('tree', 'git init --quiet && git add --all && git commit --quiet --message=first'));

  it('skips the comparisons with a reason', () => expectSkippedComparisons('compare build --pin'));

  it('lists the same steps of CI as this one', async () => {
    const steps = '.ci/run --list | cut -f 2- | tr -d 0-9';
    expect(await shell('tree', steps)).toBe(await shell('.', `cd '${ROOT}' && ${steps}`));
  });
});

describe('the public repository of releasing.md', { timeout: DEADLINE_MS }, () => {
  const inPublic = (script: string): Promise<string> => shell('nyx-public', script);

  beforeAll(async () => {
    const [, section = ''] = pageAt('docs/internals/releasing.md').split('\n## Create the public repository\n');
    await shell('tree', section.match(/^ {7}.+/gm)?.join('\n') ?? expect.unreachable());
  }, DEADLINE_MS);

  it('has the whole tree, with changes only to the READMEs and the pin', async () => {
    const files = "git ls-tree -r HEAD | grep -vE '\t(README(.ja)?.md|test/other-build/pinned-commit)$'";
    expect(await inPublic(files)).toBe(await shell('tree', files));
    expect(await inPublic('git status --porcelain')).toBe('');
  });

  it('compares with its own first commit', async () => {
    expect(await inPublic('cat test/other-build/pinned-commit')).toBe(await inPublic('git rev-list HEAD~'));
  });

  it.each([
    ['README.md', /The unpublished history has .*\n.* This repository does not contain it\.\n/],
    ['README.ja.md', /非公開の履歴には.*\n +その履歴は、このリポジトリには含まれていません。\n/],
  ])('says in %s that it lacks the earlier scheduler', async (page, limit) => {
    expect(await inPublic(`cat ${page}`)).toMatch(limit);
  });
});
