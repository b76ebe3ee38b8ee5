/** Every module that a daemon loads costs memory on an idle node, and one import of a package's index loads all of it. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

test.each([
  [
    'nyxd',
    ['agents/src/index.ts', 'crm/src/index.ts', 'scheduler/src/index.ts', 'api/src/index.ts', 'report/src/part.ts'],
  ],
  ['nyx-manager', ['membership/src/index.ts', 'report/src/part.ts']],
  ['nyx-listener', ['api/src/index.ts', 'api/src/http/schemas.ts', 'contract/src/index.ts']],
])('%s does not load the code of other processes', async (program, foreign) => {
  const { metafile } = await build({
    absWorkingDir: join(import.meta.dirname, '../../packages'),
    entryPoints: [`daemon/src/${program}.ts`],
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['koffi'],
    write: false,
    metafile: true,
  });
  const loaded = Object.keys(metafile.inputs);
  expect(loaded).toContain('foundation/src/index.ts');
  expect(loaded.filter((path) => foreign.includes(path))).toEqual([]);
});
