/**
 * Builds the static files of the web console: `node deploy/build/console.ts [DIRECTORY [METAFILE]]`. The default
 * directory is the one that the daemon serves when it runs from source. METAFILE receives esbuild's list of inputs.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { build } from 'esbuild';
import { editorSchema } from '../../packages/config/src/index.ts';

const PACKAGE = join(import.meta.dirname, '..', '..', 'packages', 'console');
/** Console files smaller than this many bytes are not compressed, because they would gain nothing. */
const COMPRESSED_FROM_BYTES = 500;
/** The background of the tab's icon while the cluster needs attention, by the severity of the verdict. */
const ICON_COLORS = { warning: '#b86e00', critical: '#c9252b', unknown: '#757680' };

/** Replaces the contents of `directory` with the built console. Rejects if the sources do not compile. */
export async function buildConsole(directory = join(PACKAGE, 'dist'), metafilePath?: string): Promise<void> {
  const assets = join(directory, 'assets');
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(assets, { recursive: true });
  const { metafile } = await build({
    entryPoints: [join(PACKAGE, 'src', 'main.tsx')],
    outdir: assets,
    bundle: true,
    splitting: true,
    minify: true,
    metafile: true,
    format: 'esm',
    target: ['chrome122', 'firefox124', 'safari17.4'],
    jsx: 'automatic',
    jsxImportSource: 'preact',
    entryNames: '[name]-[hash]',
    chunkNames: '[name]-[hash]',
    assetNames: '[name]-[hash]',
    loader: { '.woff2': 'file' },
    logLevel: 'warning',
  });
  if (metafilePath !== undefined) writeFileSync(metafilePath, JSON.stringify(metafile));
  const [script = '', output] =
    Object.entries(metafile.outputs).find(([, { entryPoint }]) => entryPoint?.endsWith('main.tsx')) ?? [];
  const font = readdirSync(assets).find((name) => name.endsWith('.woff2')) ?? '';
  // Preload the script's imports. Otherwise the browser discovers them in the script, one round trip later.
  const preloads = (output?.imports ?? [])
    .filter(({ kind }) => kind === 'import-statement')
    .map(({ path }) => `  <link rel="modulepreload" href="/assets/${basename(path)}" />\n  `);
  const page = readFileSync(join(PACKAGE, 'index.html'), 'utf8')
    .replace('</head>', `${preloads.join('')}</head>`)
    .replace('main.js', `assets/${basename(script)}`)
    .replace('main.css', `assets/${basename(output?.cssBundle ?? '')}`)
    .replace('font.woff2', `assets/${font}`);
  writeFileSync(join(directory, 'index.html'), page);
  const icon = readFileSync(join(PACKAGE, 'src', 'icon.svg'), 'utf8');
  writeFileSync(join(directory, 'icon.svg'), icon);
  for (const [severity, color] of Object.entries(ICON_COLORS))
    writeFileSync(join(directory, `icon-${severity}.svg`), icon.replace(/#\w{6}/, color));
  writeFileSync(join(directory, 'schema.json'), JSON.stringify(editorSchema()));
  for (const name of [
    ...readdirSync(assets).map((each) => join('assets', each)),
    'index.html',
    'icon.svg',
    'schema.json',
  ]) {
    const content = readFileSync(join(directory, name));
    if (name.endsWith('.woff2') || content.length < COMPRESSED_FROM_BYTES) continue;
    writeFileSync(join(directory, `${name}.br`), brotliCompressSync(content));
  }
}

if (import.meta.main) await buildConsole(...process.argv.slice(2));
