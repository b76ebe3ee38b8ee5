/** The command lines with `nyxctl` that the pages show, in blocks of code, in tables and between words. Does not say who runs them. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '..', '..');

export const pageAt = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** What leads to a command and is none of it: a prompt, the words of an answer, the way into a container or a node of the lab. */
const LEAD = /^(?:\$|.*:|docker exec \S+|.*lab exec \S+ --) +(?=nyxctl )/;

/** A comment, or a column of explanations. */
const EXPLANATION = /(?: {2}|(?:^| )# ).*/;

/** The command lines of a text in Markdown, in its order, each as a shell takes it. */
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

/** Each command line once, with the first page that shows it. */
export function documentedLines(): ReadonlyMap<string, string> {
  const pages = globSync(['*.md', 'docs/**/*.md', '{test,tools}/*/README.md'], { cwd: ROOT }).toSorted().toReversed();
  return new Map(pages.flatMap((page) => commandLinesIn(pageAt(page)).map((line) => [line, page] as const)));
}
