/** Checks the site's navigation and link check, which need no generator. The release gate builds the whole site. */
import { expect, test } from 'vitest';
import { linkProblems } from './links.ts';
import { navigationOf, searchIndexOf, sitePath } from './pages.ts';

test.each([
  ['accepts an encoded anchor', `<a href="../b.html#${encodeURI('確認')}">`, []],
  ['accepts a link to another site', '<a href="https://example.org/">', []],
  ['reports a missing page', '<a href="b.html">', ['b.html does not exist']],
  ['reports a missing anchor', '<a href="../b.html#c">', ['../b.html#c names no heading']],
  ['reports the anchor of another page', '<a href="#確認">', ['#確認 names no heading']],
  ['reports a missing picture', '<source media="print" srcset="c.webp">', ['c.webp does not exist']],
  ['reports a foreign picture', '<img src="//example.org/c">', ['//example.org/c is loaded from another site']],
])('the link check %s', (_, html, problems) => {
  const files = new Map(Object.entries({ 'docs/a.html': html, 'b.html': '<h2 id="確認">' }));
  expect(linkProblems(files)).toEqual(problems.map((problem) => `docs/a.html: ${problem}`));
});

test('the navigation follows the index pages, and lists each page once', () => {
  const pages = {
    'docs/README.md': '# Index\n## Guides\n[Recipes](recipes.md), [again](recipes.md)\n## More\n`SECURITY.md`',
    'docs/recipes.md': '# All recipes\n[nfs](recipes/nfs.md), [security](../SECURITY.md)',
    'docs/recipes/nfs.md': '# NFS server',
    'SECURITY.md': '# Security',
  };
  expect(navigationOf(new Map(Object.entries(pages)))).toMatchObject([
    { label: 'Guides', children: [{ label: 'Recipes', children: [{ label: 'NFS server' }] }] },
    { label: 'More', children: [{ label: 'Security', path: 'SECURITY.md' }] },
  ]);
});

test.each([
  ['README.ja.md', 'index.ja.html', 'japanese'],
  ['docs/guides/drbd.md', 'docs/guides/drbd.html', 'users'],
  ['docs/decisions/README.md', 'docs/decisions/index.html', 'contributors'],
])('%s becomes %s, in the search index "%s"', (path, address, index) => {
  expect([sitePath(path), searchIndexOf(path)]).toEqual([address, index]);
});
