/**
 * Renders the pages with Eleventy and indexes them with Pagefind. `site.ts` installs both and starts this program.
 * It is JavaScript because the repository's type check runs without those packages.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import Eleventy from '@11ty/eleventy';
import Slugger from 'github-slugger';
import highlighter from 'highlight.js/lib/common';
import * as pagefind from 'pagefind';
import { isExternal } from './links.ts';
import { navigationOf, searchIndexOf, sitePath, titleOf } from './pages.ts';

const [repository, output] = process.argv.slice(2);
const files =
  `${execFileSync('git', ['-C', repository, 'ls-files', '-z', '--cached', '--others', '--exclude-standard'])}`
    .split('\0')
    .filter((path) => path !== '' && existsSync(join(repository, path)));
const pages = new Map(
  files
    .filter((path) => /^(docs\/.+|[^/]+|.+\/README)\.md$/.test(path))
    .map((path) => [path, readFileSync(join(repository, path), 'utf8')]),
);

const linkFrom = (page, target) => relative(dirname(page), sitePath(target));
const leadsTo = (entry, page) => entry.path === page || entry.children.some((child) => leadsTo(child, page));

/** Points the links of a page into the site, and copies the pictures and source files that they name. */
function resolveLinks(html, page) {
  return html.replaceAll(/(?<=<[a-z][^>]*\s(?:href|src|srcset)=")[^"#]+/g, (url) => {
    const target = join(dirname(page), url);
    if (isExternal(url) || !files.includes(target)) return url;
    if (!pages.has(target)) cpSync(join(repository, target), join(output, sitePath(target)));
    return linkFrom(page, target);
  });
}

function configureMarkdown(markdown) {
  // Eleventy turns indented code blocks off.
  markdown.enable('code').set({
    highlight: (code, language) =>
      highlighter.getLanguage(language) ? highlighter.highlight(code, { language }).value : '',
  });
  markdown.core.ruler.push('anchors', ({ tokens }) => {
    const slugger = new Slugger();
    for (const [index, token] of tokens.entries()) {
      if (token.type !== 'heading_open') continue;
      token.attrSet('id', slugger.slug(tokens[index + 1].children.map(({ content }) => content).join('')));
    }
  });
  const { rules } = markdown.renderer;
  const { escapeHtml } = markdown.utils;
  rules.table_open = () => '<div class="table"><table>';
  rules.table_close = () => '</table></div>';
  // A row that starts with a key or an error code defines it, so the search weighs that cell like a heading.
  rules.td_open = (tokens, index, options) => {
    const isDefinition = tokens[index - 1].type === 'tr_open' && /^`\S+`$/.test(tokens[index + 1].content);
    if (isDefinition) tokens[index].attrSet('data-pagefind-weight', '3');
    return markdown.renderer.renderToken(tokens, index, options);
  };
  rules.code_inline = (tokens, index, _, { source }) => {
    const { content } = tokens[index];
    // Short names stay on one line. Long ones may break, or they would push the other columns out of a table.
    const code = `<code${content.length <= 24 ? ' class="short"' : ''}>${escapeHtml(content)}</code>`;
    const isPage = pages.has(content) && content !== 'README.md' && tokens[index - 1]?.type !== 'link_open';
    return isPage ? `<a href="${relative(dirname(source), content)}">${code}</a>` : code;
  };
}

const headingsIn = (html) =>
  [...html.matchAll(/<h([23]) id="([^"]*)">(.*?)<\/h\1>/g)].map(([, level, id, text]) => ({
    level,
    id,
    text: text.replaceAll(/<[^>]*>/g, ''),
  }));

function configure(eleventy) {
  eleventy.setTemplateFormats('md');
  eleventy.setLayoutsDirectory('layouts');
  eleventy.amendLibrary('md', configureMarkdown);
  eleventy.addGlobalData('navigation', navigationOf(pages));
  for (const filter of [linkFrom, leadsTo, resolveLinks, headingsIn]) eleventy.addFilter(filter.name, filter);
  for (const [source, text] of pages) {
    eleventy.addTemplate(source, text, {
      source,
      title: titleOf(text),
      isJapanese: searchIndexOf(source) === 'japanese',
      assets: relative(dirname(source), 'assets'),
      permalink: sitePath(source),
      layout: 'page.njk',
      // Otherwise Eleventy would evaluate the {{ }} in the examples.
      templateEngineOverride: 'md',
    });
  }
}

/** Pagefind returns its errors instead of throwing them. */
function checked(response) {
  if (response.errors.length > 0) throw new Error(response.errors.join('\n'));
  return response;
}

await new Eleventy('theme', relative('.', output), { quietMode: true, config: configure }).write();
for (const asset of [
  'theme/style.css',
  'theme/page.js',
  'theme/search.js',
  'node_modules/mermaid/dist/mermaid.min.js',
  join(repository, 'packages/console/src/icon.svg'),
]) {
  cpSync(asset, join(output, 'assets', basename(asset)));
}
for (const [name, sources] of Map.groupBy(pages.keys(), searchIndexOf)) {
  const { index } = checked(await pagefind.createIndex({ excludeSelectors: ['.language-mermaid'] }));
  for (const url of sources.map(sitePath)) {
    checked(await index.addHTMLFile({ url, content: readFileSync(join(output, url), 'utf8') }));
  }
  checked(await index.writeFiles({ outputPath: join(output, 'search', name) }));
}
await pagefind.close();
