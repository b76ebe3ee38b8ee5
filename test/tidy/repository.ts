/** Lists the files of the repository: tracked files, and untracked files that git does not ignore. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { parseSource, type RepositoryFile, type SourceFile } from './source-file.ts';

export const ROOT = join(import.meta.dirname, '../..');

const LIST = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];

const git = (...words: string[]): string =>
  execFileSync('git', words, { cwd: ROOT, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });

/** An unpacked archive has no `.git`. An empty repository elsewhere lets git apply `.gitignore` to it. */
function listFiles(): string {
  if (existsSync(join(ROOT, '.git'))) return git(...LIST);
  const empty = mkdtempSync(join(tmpdir(), 'nyx-git-'));
  try {
    git('init', '--quiet', '--bare', empty);
    return git('--git-dir', empty, '--work-tree', ROOT, ...LIST);
  } finally {
    rmSync(empty, { recursive: true });
  }
}

export function repositoryFiles(): readonly RepositoryFile[] {
  return [...new Set(listFiles().split('\0'))]
    .filter((path) => path !== '')
    .sort()
    .flatMap((path) => {
      const text = textOf(join(ROOT, path));
      return text === null ? [] : [repositoryFile(path, text)];
    });
}

/**
 * Returns the file's text, or `null` if the file was deleted. For a binary file, returns the file name as a
 * placeholder.
 */
function textOf(path: string): string | null {
  try {
    const content = readFileSync(path);
    return content.includes(0) ? basename(path) : content.toString('utf8');
  } catch {
    return null;
  }
}

/** Returns a file in the form that the rules take. Golden files are treated as plain text and are not parsed. */
export function repositoryFile(path: string, text: string): RepositoryFile {
  const isWritten = /\.tsx?$/.test(path) && !path.includes('/golden/');
  let source: SourceFile | null = null;
  return {
    path,
    text,
    // Parse lazily: parsing all files takes seconds, and not every test needs syntax trees.
    get source() {
      if (isWritten) source ??= parseSource(path, text);
      return source;
    },
  };
}
