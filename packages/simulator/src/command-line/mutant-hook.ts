/**
 * Applies a mutant while Node loads the sources: `node --import ./mutant-hook.ts?NAME`. The working tree is not
 * changed. Forked processes inherit the option, so the workers of `--jobs` run the mutant too.
 */
import { registerHooks } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mutateSources, ROOT, readMutant } from './mutant-file.ts';

const mutant = readMutant(decodeURIComponent(new URL(import.meta.url).search.slice(1)));
const sources = new Map([...mutateSources(mutant)].map(([file, text]) => [pathToFileURL(join(ROOT, file)).href, text]));

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    const source = sources.get(url);
    return source === undefined ? loaded : { ...loaded, source };
  },
});
