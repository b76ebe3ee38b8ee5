/**
 * Builds the benchmark's programs as they would be installed: as bundles, so that TypeScript and module loading use no
 * memory, and with the V8 options from `deploy/install`.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { VERSION } from '@nyx/foundation/version';
import { buildSync } from 'esbuild';

const source = (name: string): string => fileURLToPath(new URL(`${name}.ts`, import.meta.url));

/** nyxd's V8 options, which `deploy/install` explains. */
const RING_ENGINE_OPTIONS = ['--single-threaded-gc', '--max-semi-space-size=2', '--heap-growing-percent=300'];

export interface Programs {
  /** The command that starts a ring, without its arguments. */
  readonly ring: readonly string[];
  /** The command that starts a client, without its arguments. */
  readonly client: readonly string[];
}

/** Builds the programs in `directory`. */
export function buildPrograms(directory: string): Programs {
  buildSync({
    entryPoints: [source('ring-node'), source('group-client')],
    outdir: directory,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    // The bundled sources import `createRequire` too.
    banner: {
      js: "import { createRequire as makeRequire } from 'node:module'; const require = makeRequire(import.meta.url);",
    },
    define: { NYX_BUILD_VERSION: JSON.stringify(VERSION) },
    logLevel: 'warning',
  });
  return {
    ring: [process.execPath, ...RING_ENGINE_OPTIONS, join(directory, 'ring-node.mjs')],
    client: [process.execPath, join(directory, 'group-client.mjs')],
  };
}
