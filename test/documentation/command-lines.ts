/** Extracts the `nyxctl` command lines from the documentation: from code blocks, tables and inline code. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '..', '..');

export const pageAt = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/**
 * Matches a prefix that is not part of the command: a shell prompt, a label in program output, `docker exec` or
 * `lab exec`.
 */
const LEAD = /^(?:\$|.*:|docker exec \S+|.*lab exec \S+ --) +(?=nyxctl )/;

/** Matches a trailing shell comment or explanation column. */
const EXPLANATION = /(?: {2}|(?:^| )# ).*/;

/** Returns the `nyxctl` command lines of a Markdown text, in order and ready to pass to a shell. */
export function commandLinesIn(text: string): readonly string[] {
  let isFenced = false;
  const code = text.split('\n').flatMap((line) => {
    if (line.trimStart().startsWith('```')) isFenced = !isFenced;
    const spans = [...line.matchAll(/`([^`]+)`/g)].map(([, span = '']) => span);
    return isFenced || (line.startsWith('    ') && spans.length === 0) ? [line] : spans;
  });
  return code
    .map((line) => line.trim().replace(EXPLANATION, '').replace(LEAD, ''))
    .filter((line) => /\bnyxctl \S/.test(line));
}

/** Returns a map from each documented command line to the first page that contains it. */
export function documentedLines(): ReadonlyMap<string, string> {
  const pages = globSync(['*.md', 'docs/**/*.md', '{test,tools}/*/README.md'], { cwd: ROOT }).toSorted().toReversed();
  // The error reference is generated from messages, whose commands have their own test.
  return new Map(
    pages
      .filter((page) => page !== 'docs/reference/errors.md')
      .flatMap((page) => commandLinesIn(pageAt(page)).map((line) => [line, page] as const)),
  );
}
