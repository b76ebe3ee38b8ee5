/**
 * Builds the client library as an npm package without dependencies: `node deploy/build/client.ts DIRECTORY`. It has one
 * JavaScript file, its type declarations and the definition of the protocol.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { build } from 'esbuild';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const PACKAGES = join(REPOSITORY, 'packages');
const ENTRY = 'membership/src/client/index';
/** The only module of `@nyx/foundation` that the public types use. */
const IDENTIFIERS = 'foundation/src/identifiers';

if (process.argv[2] === undefined) throw new Error('usage: client.ts DIRECTORY');
const directory = resolve(process.argv[2]);
const emitted = join(directory, 'emitted');

function write(name: string, text: string): void {
  mkdirSync(dirname(join(directory, name)), { recursive: true });
  writeFileSync(join(directory, name), text);
}

/** Writes the declarations of the entry and of the modules that they import. */
function writeTypes(): void {
  const options =
    '--ignoreConfig --noCheck --declaration --emitDeclarationOnly --module nodenext --target es2026 --lib es2026 --rootDir .';
  const words = [...options.split(' '), '--outDir', emitted, `${ENTRY}.ts`, `${IDENTIFIERS}.ts`];
  execFileSync(join(REPOSITORY, 'node_modules/.bin/tsc'), words, { cwd: PACKAGES, stdio: 'inherit' });
  const modules = new Set([ENTRY]);
  for (const name of modules) {
    const text = readFileSync(join(emitted, `${name}.d.ts`), 'utf8').replace(/(?<=from ')[^']+(?=';)/g, (specifier) => {
      const target =
        specifier === '@nyx/foundation' ? IDENTIFIERS : join(dirname(name), specifier.replace(/\.ts$/, ''));
      modules.add(target);
      return `./${relative(dirname(name), target)}.js`;
    });
    write(`types/${name}.d.ts`, text);
  }
  rmSync(emitted, { recursive: true });
  write('index.d.ts', `export * from './types/${ENTRY}.js';\n`);
}

await build({
  absWorkingDir: REPOSITORY,
  entryPoints: [join(PACKAGES, `${ENTRY}.ts`)],
  outdir: directory,
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  logLevel: 'warning',
});
writeTypes();
write('client.proto', readFileSync(join(PACKAGES, 'membership/proto/client.proto'), 'utf8'));
const { version, license } = JSON.parse(readFileSync(join(REPOSITORY, 'package.json'), 'utf8'));
const manifest = {
  name: '@nyx/client',
  version,
  license,
  private: true,
  type: 'module',
  engines: { node: '>=26' },
  exports: './index.js',
};
write('package.json', `${JSON.stringify(manifest, null, 2)}\n`);
