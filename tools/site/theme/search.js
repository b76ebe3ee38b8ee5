/** The search dialog. It lists the results of each Pagefind index, with the pages for users first. */
const isJapanese = document.documentElement.lang === 'ja';
const TEXTS = isJapanese
  ? {
      japanese: '日本語のページ',
      users: 'ガイドとリファレンス (英語)',
      contributors: '内部構造と設計判断 (英語)',
      more: 'さらに表示',
      none: '該当するページはありません。',
      failed: '検索インデックスを読み込めません。ページを再読み込みしてください。',
    }
  : {
      japanese: 'Pages in Japanese',
      users: 'Guides and references',
      contributors: 'Internals and decisions',
      more: 'Show more',
      none: 'No page matches.',
      failed: 'The search index could not be loaded. Reload the page.',
    };
const PAGES_AT_ONCE = 5;
const site = new URL('..', import.meta.url).pathname;
const dialog = document.querySelector('dialog');
const input = dialog.querySelector('input');
const list = dialog.querySelector('.results');

function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

/** Links to the section of a page that matches best. */
async function resultLink(result) {
  const { meta, sub_results: sections } = await result.data();
  const score = (section) => section.weighted_locations.reduce((sum, place) => sum + place.balanced_score, 0);
  const [{ url, title, excerpt }] = sections.toSorted((left, right) => score(right) - score(left));
  const heading = element('strong', {}, title === meta.title ? title : `${meta.title} › ${title}`);
  return element('a', { href: url, onclick: () => dialog.close() }, heading, element('span', { innerHTML: excerpt }));
}

async function resultLinks(results) {
  const links = await Promise.all(results.slice(0, PAGES_AT_ONCE).map(resultLink));
  const rest = results.slice(PAGES_AT_ONCE);
  const onclick = async ({ target }) => target.replaceWith(...(await resultLinks(rest)));
  return rest.length === 0 ? links : [...links, element('button', { onclick }, `${TEXTS.more} (${rest.length})`)];
}

async function searchIndex(name, query) {
  const index = await import(`${site}search/${name}/pagefind.js`);
  // The references are long, and must not rank lower for it.
  const ranking = { pageLength: 0.2 };
  await index.options({ baseUrl: site, basePath: `${site}search/${name}/`, excerptLength: 22, ranking });
  const results = (await index.debouncedSearch(query, {}, 120))?.results ?? [];
  return results.length === 0 ? [] : [element('h2', {}, TEXTS[name]), ...(await resultLinks(results))];
}

input.addEventListener('input', async () => {
  const query = input.value;
  if (query.trim() === '') return list.replaceChildren();
  const wantsJapanese = isJapanese || /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/u.test(query);
  const names = [...(wantsJapanese ? ['japanese'] : []), 'users', 'contributors'];
  const found = (await Promise.all(names.map((name) => searchIndex(name, query))).catch(() => [TEXTS.failed])).flat();
  if (input.value === query) list.replaceChildren(...(found.length > 0 ? found : [TEXTS.none]));
});

document.querySelector('.open-search').addEventListener('click', () => dialog.showModal());
document.addEventListener('keydown', (event) => {
  // A Japanese input method needs Enter and the arrow keys itself.
  if (event.isComposing) return;
  const stops = [input, ...list.querySelectorAll('a, button')];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!dialog.open && event.key === '/') dialog.showModal();
  else if (dialog.open && step) stops[stops.indexOf(event.target) + step]?.focus();
  else if (event.target === input && event.key === 'Enter') stops[1]?.click();
  else return;
  event.preventDefault();
});
