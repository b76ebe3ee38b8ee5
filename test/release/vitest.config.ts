/** The configuration of `pnpm e2e release`. The test is not named `*.test.ts`, because every such file is in a suite. */
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    root: import.meta.dirname,
    include: ['*.spec.ts'],
    reporters: ['verbose', join(import.meta.dirname, '../reporters/closing-line.ts')],
    experimental: { viteModuleRunner: false, nodeLoader: false },
  },
});
