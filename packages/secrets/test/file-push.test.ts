/** Reads and replaces real files, as a comparison and a push of `files` do. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { differenceProblems, differencesOf, lastingDifferences } from '../src/core/file-differences.ts';
import { readTree } from '../src/io/file-tree.ts';
import { prepareChanges } from '../src/io/receive-files.ts';

let directory: string;
const shell = (script: string): string =>
  execFileSync('sh', ['-ec', script], { cwd: directory, encoding: 'utf8' }).trim();
const read = () => readTree([join(directory, 'site')], () => null);

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-files-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** Returns the differences between what the two scripts leave in `site`. The result of `old` stays there. */
async function differences(wanted: string, old: string) {
  shell(`mkdir site; cd site; ${wanted}`);
  const theirs = await read();
  shell(`rm -r site; mkdir site; cd site; ${old}`);
  return { theirs, changes: differencesOf(await read(), 'two', theirs) };
}

it.each([
  ['the content', 'echo new >a', 'echo old >a'],
  ['bytes that are no text', "printf '\\377\\0' >a", "printf '\\376\\0' >a"],
  ['the mode', 'mkdir -m 700 d; touch d/a; chmod 600 d/a', 'mkdir d; touch d/a'],
  ['the target of a link', 'ln -s /nowhere a', 'ln -s /etc a'],
  ['a new tree', 'mkdir -p d/e; echo new >"d/e/a b"', ':'],
  ['a removed tree', ':', 'mkdir -p d/e; echo old >d/e/a'],
  ['a file for a directory', 'echo new >d', 'mkdir d; echo old >d/a'],
  ['a directory for a link', 'mkdir d; echo new >d/a', 'mkdir ../other; ln -s ../other d'],
  ['a file after an interrupted push', 'echo new >a', 'echo old >a; echo ne >.nyx-new'],
])('a push copies %s, and keeps what it replaces', async (_, wanted, old) => {
  const { theirs, changes } = await differences(wanted, old);
  expect(changes).not.toEqual([]);
  await (await prepareChanges(changes))(join(directory, 'kept'));
  expect(differencesOf(await read(), 'two', theirs)).toEqual([]);
  expect(shell('find site other -name .nyx-new -o -path "other/*" 2>/dev/null || true')).toBe('');
  for (const { path, here } of changes.filter((each) => each.here !== null)) {
    const kept = join(directory, 'kept', path);
    expect((await readTree([kept], () => null))[kept]).toEqual(
      here?.kind === 'directory' ? { ...here, modifiedAt: expect.any(String) } : here,
    );
  }
});

it('a modification time alone is no difference, and a problem has both times but no digest', async () => {
  const { changes } = await differences(
    'echo 1 >a; echo 2 >b; touch -d 2020-01-02T03:04:05Z a b',
    'echo 1 >a; echo 3 >b',
  );
  const problems = differenceProblems('one', [join(directory, 'site')], changes);
  expect(problems).toMatchObject([
    {
      message: expect.stringMatching(
        /b differs between one \(modified .*\) and two \(modified 2020-01-02 03:04:05 UTC\)$/,
      ),
    },
  ]);
  expect(JSON.stringify(problems)).not.toMatch(/[0-9a-f]{32}/);
});

it.each([
  ['too many bytes', 'truncate -s 1T site/a', 'more than 4 MiB'],
  ['too many files', 'cd site; seq 2000 | xargs touch', 'more than 2000 files'],
])('%s are refused', async (_, script, words) => {
  shell(`mkdir site; ${script}`);
  await expect(read()).rejects.toThrow(words);
});

it('a difference counts in its second comparison, or at once after a join', async () => {
  const { changes } = await differences('touch a', ':');
  const first = lastingDifferences(lastingDifferences(null, 'both', []).comparison, 'both', changes);
  expect(first.lasting).toEqual([]);
  expect(lastingDifferences(first.comparison, 'both', changes).lasting).toEqual(changes);
  expect(lastingDifferences(lastingDifferences(null, 'alone', []).comparison, 'both', changes).lasting).toEqual(
    changes,
  );
});

it.each(['touch "$(printf \'a\\351\')"', 'ln -s "$(printf \'\\351\')" a'])(
  'a name that is not UTF-8 is refused, and not left out: %s',
  async (script) => {
    shell(`mkdir site; cd site; ${script}`);
    await expect(read()).rejects.toThrow(/site\/a.* not UTF-8/);
  },
);

it('a readable file is private if a directory above it is closed', async () => {
  shell('umask 022; chmod 755 .; mkdir -p site/d; touch site/a site/d/b; chmod 700 site/d');
  const privacy = async () => Object.values(await read()).flatMap(({ isPrivate }) => isPrivate ?? []);
  expect(await privacy()).toEqual([false, true]);
  shell('chmod 700 .');
  expect(await privacy()).toEqual([true, true]);
});

it('a pipe is not opened', async () => {
  shell('mkdir site; mkfifo site/a');
  expect(Object.keys(await read())).toEqual([join(directory, 'site')]);
});

it('a path is judged by where its directory leads', async () => {
  shell('mkdir own; ln -s own alias');
  const refusalOf = (path: string) => (path.includes('/own/') ? 'belongs to Nyx' : null);
  await expect(readTree([join(directory, 'alias', 'a')], refusalOf)).rejects.toThrow('belongs to Nyx');
});

it('no directory is made up for a listed file', async () => {
  const { changes } = await differences('mkdir -m 700 d; touch d/a', ':');
  await expect(prepareChanges(changes.slice(1))).rejects.toThrow('site/d does not exist');
});

describe.runIf(process.getuid?.() === 0)('as root', () => {
  it('an owner is copied by its name, and a number without a name is refused', async () => {
    const { changes } = await differences('touch a b; chown nobody:daemon a; chown 54321 b', ':');
    await expect(prepareChanges(changes)).rejects.toThrow('the owner #54321:root');
    await (await prepareChanges(changes.slice(0, 1)))(join(directory, 'kept'));
    expect(shell('stat -c %U:%G site/a')).toBe('nobody:daemon');
  });

  it("another user's link is neither read nor written through, also if it appears after the test", async () => {
    const { changes } = await differences('mkdir d; echo new >d/a', 'mkdir d');
    const change = await prepareChanges(changes);
    shell('mkdir private; rmdir site/d; ln -s ../private site/d; chown -h nobody site/d');
    await expect(change(join(directory, 'kept'))).rejects.toThrow('another user controls');
    await expect(readTree([join(directory, 'site', 'd', 'a')], () => null)).rejects.toThrow('another user controls');
    expect(shell('ls -A private')).toBe('');
  });
});
