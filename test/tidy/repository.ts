/** The files of the repository: what git knows, and what it would take if it were added now. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseSource, type RepositoryFile, type SourceFile } from './source-file.ts';

export const ROOT = join(import.meta.dirname, '../..');

export function repositoryFiles(): readonly RepositoryFile[] {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: ROOT,
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  });
  return [...new Set(listed.split('\0'))]
    .filter((path) => path !== '')
    .sort()
    .flatMap((path) => {
      const text = textOf(join(ROOT, path));
      return text === null ? [] : [repositoryFile(path, text)];
    });
}

/** `null` where the file has been removed since git was asked, or is about to be. Of a picture the rules see its name alone. */
function textOf(path: string): string | null {
  try {
    const content = readFileSync(path);
    return content.includes(0) ? basename(path) : content.toString('utf8');
  } catch {
    return null;
  }
}

/** The file as the rules see it. Golden files are text to them. */
export function repositoryFile(path: string, text: string): RepositoryFile {
  const isWritten = /\.tsx?$/.test(path) && !path.includes('/golden/');
  let source: SourceFile | null = null;
  return {
    path,
    text,
    // Parsing all of them takes seconds, and not everybody needs it.
    get source() {
      if (isWritten) source ??= parseSource(path, text);
      return source;
    },
  };
}
