/**
 * Gives the test process the instrumented files instead of the sources, so the working tree is never changed. Use it as
 * `node --import ./load-hook.ts?FILE`, where FILE holds the new texts by their URLs.
 */
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

const file = decodeURIComponent(new URL(import.meta.url).search.slice(1));
const texts = JSON.parse(readFileSync(file, 'utf8')) as Readonly<Record<string, string>>;

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    const source = texts[url];
    return source === undefined ? loaded : { ...loaded, source };
  },
});
