/** Rejects relative paths that leave the checkout, because they work only on the machine of their author. */
import { posix } from 'node:path';
import type { RepositoryFile } from '../source-file.ts';
import type { Violation } from '../violation.ts';

/** Paths from the file's own directory: joined to it, in a URL, in an import, or in a shell script. */
const FROM_FILE = [
  /import\.meta\.dirname((?:,\s*['`][^'`]*['`])+)/g,
  /import\.meta\.dirname\}\/([\w./-]+)/g,
  /new URL\(\s*('[^']*'),\s*import\.meta\.url/g,
  /(?:from |import[ (])('\.\.[^']*')/g,
  /\$\(dirname "\$0"\)"?\/([\w./-]+)/g,
];
/** Paths from a variable that by convention holds the root of the checkout. */
const FROM_ROOT = [
  /\(\s*(?:root|repository)((?:,\s*['`][^'`]*['`])+)/gi,
  /\$\{?(?:root|repository)\}?"?\/([\w./-]+)/gi,
];

export function outsidePaths({ path, text }: RepositoryFile): readonly Violation[] {
  const leaving = (patterns: readonly RegExp[], base: string) =>
    patterns
      .flatMap((pattern) => [...text.matchAll(pattern)])
      .filter(([, parts = '']) => posix.join(base, ...parts.split(/['`,\s]+/)).split('/')[0] === '..');
  return [...leaving(FROM_FILE, posix.dirname(path)), ...leaving(FROM_ROOT, '.')].map(({ index }) => ({
    path,
    line: text.slice(0, index).split('\n').length,
    rule: 'outside-paths',
    message: 'this path leaves the checkout',
    remedy: 'Commit the file, or find it through NYX_TEST_CASES (docs/internals/external-cases.md).',
  }));
}
