/**
 * Bundles Nyx once per test run for the nodes of all labs. Started from the sources, each process of a node would strip the types of
 * several hundred modules again, at every boot and for every `nyxctl`.
 */
import type { TestProject } from 'vitest/node';
import { layOutInstalled } from '../../tools/lab/installed-form.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The directory of the bundled `nyxd` and `nyxctl`. It is removed when the test run ends. */
    installed: string;
  }
}

export async function setup(project: TestProject): Promise<void> {
  project.provide('installed', await layOutInstalled());
}
