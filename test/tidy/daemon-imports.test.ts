/** Every module that a daemon loads costs memory on an idle node, and one import of a package's index loads all of it. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

async function modulesOf(program: string) {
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
  return metafile.inputs;
}

test.each([
  [
    'nyxd',
    ['agents/src/index.ts', 'crm/src/index.ts', 'scheduler/src/index.ts', 'api/src/index.ts', 'report/src/part.ts'],
  ],
  ['nyx-manager', ['membership/src/index.ts', 'report/src/part.ts']],
  ['nyx-listener', ['api/src/index.ts', 'api/src/http/schemas.ts', 'contract/src/index.ts']],
])('%s does not load the code of other processes', async (program, foreign) => {
  const loaded = Object.keys(await modulesOf(program));
  expect(loaded).toContain('foundation/src/index.ts');
  expect(loaded.filter((path) => foreign.includes(path))).toEqual([]);
});

test('the manager has the mail library, and does not load it at its start', async () => {
  const modules = await modulesOf('nyx-manager');
  const atStart = new Set(['daemon/src/nyx-manager.ts']);
  for (const module of atStart)
    for (const { path, kind } of modules[module]?.imports ?? []) if (kind !== 'dynamic-import') atStart.add(path);
  const isMail = (path: string): boolean => path.includes('/nodemailer/');
  expect(Object.keys(modules).some(isMail)).toBe(true);
  expect(atStart).toContain('agents/src/io/host-alert-sender.ts');
  expect([...atStart].filter(isMail)).toEqual([]);
});
