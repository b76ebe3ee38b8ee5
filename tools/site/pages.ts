/** Derives the addresses, the navigation and the search indexes of the site from the Markdown files. */
import { posix } from 'node:path';

/** The text of each Markdown file, by its path in the repository. */
export type Pages = ReadonlyMap<string, string>;

export interface NavigationEntry {
  readonly path: string;
  readonly label: string;
  readonly children: readonly NavigationEntry[];
}

const INDEX = 'docs/README.md';

/** Returns the path of a repository file in the site. A source file ends in `.txt`, so that browsers display it. */
export function sitePath(path: string): string {
  if (path.endsWith('.md')) return path.replace(/README(?=[^/]*$)/, 'index').replace(/md$/, 'html');
  return /\.(svg|png|webp|json|txt)$/.test(path) ? path : `${path}.txt`;
}

export const titleOf = (text: string): string => /^# (.*)/m.exec(text)?.[1]?.replaceAll('`', '') ?? 'Nyx';

/** Separate indexes keep a short decision record from outranking the guide on the same subject. */
export function searchIndexOf(path: string): 'japanese' | 'users' | 'contributors' {
  if (/^docs\/ja\/|\.ja\.md$/.test(path)) return 'japanese';
  return /^(docs\/(decisions|internals|architecture)|CONTRIBUTING|tools\/|test\/)/.test(path)
    ? 'contributors'
    : 'users';
}

/** Returns a section for each heading of the documentation index, with the pages that it lists. */
export function navigationOf(pages: Pages) {
  const listed = new Set([INDEX]);

  function entriesIn(index: string, text: string, directory: string): readonly NavigationEntry[] {
    // The index names SECURITY.md and its neighbors without a link, because the package installs them elsewhere.
    const links = [...text.matchAll(/\[([^\]]+)\]\(([^)#]+\.md)\)|`([A-Z]+\.md)`/g)];
    const entries = links.flatMap(([, words, target = '', name]) => {
      const path = name ?? posix.join(posix.dirname(index), target);
      const page = pages.get(path);
      if (page === undefined || listed.has(path) || !path.startsWith(directory)) return [];
      listed.add(path);
      const isLabel = index === INDEX && words !== undefined && !/^[a-z]/.test(words);
      return [{ path, page, label: isLabel ? words : titleOf(page) }];
    });
    // Both `a/README.md` and `a.md` are an index of the directory `a`.
    return entries.map(({ path, page, label }) => ({
      path,
      label,
      children: entriesIn(path, page, path.replace(/(\/README)?\.md$/, '/')),
    }));
  }

  const sections = (pages.get(INDEX) ?? '').split(/^## /m).slice(1);
  return sections.map((text) => ({ label: text.slice(0, text.indexOf('\n')), children: entriesIn(INDEX, text, '') }));
}
