/**
 * Bundles Nyx once per test run for the nodes of all labs. Started from the sources, each process of a node would strip the types of
 * several hundred modules again, at every boot and for every `nyxctl`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { layOutInstalled } from '../../../tools/lab/installed-form.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The directory of the bundled `nyxd` and `nyxctl`. It is removed when the test run ends. */
    installed: string;
  }
}

export async function setup(project: TestProject): Promise<void> {
  const installed = await layOutInstalled();
  // The tests run `nyxctl` hundreds of times, and Node's compile cache saves about a quarter of each start.
  const nyxctl = join(installed, 'nyxctl');
  const cache = join(installed, '..', 'compile-cache');
  writeFileSync(nyxctl, readFileSync(nyxctl, 'utf8').replace('\n', `\nexport NODE_COMPILE_CACHE='${cache}'\n`));
  project.provide('installed', installed);
}
