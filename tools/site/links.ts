/** Checks the links of the built site. Links to other sites are not followed, so that the build needs no network. */
import { posix } from 'node:path';

export const isExternal = (url: string): boolean => /^([a-z]+:|\/\/)/i.test(url);

/**
 * Returns a line for each dead link or anchor, and for each resource that a page would load from another site.
 * `files` has the HTML of each page, and an empty text for every other file.
 */
export function linkProblems(files: ReadonlyMap<string, string>): readonly string[] {
  function problemOf(page: string, tag: string, url: string): string | null {
    if (isExternal(url)) return tag.startsWith('<a ') ? null : 'is loaded from another site';
    const [file, anchor] = url.split('#').map(decodeURIComponent);
    const target = files.get(file ? posix.join(posix.dirname(page), file) : page);
    if (target === undefined) return 'does not exist';
    return anchor && !target.includes(` id="${anchor}"`) ? 'names no heading' : null;
  }

  return [...files].flatMap(([page, html]) =>
    [...html.matchAll(/<[a-z][^>]*>/g)].flatMap(([tag]) =>
      [...tag.matchAll(/\s(?:href|src|srcset)="([^"]*)"/g)].flatMap(([, url = '']) => {
        const problem = problemOf(page, tag, url);
        return problem === null ? [] : [`${page}: ${url} ${problem}`];
      }),
    ),
  );
}
