/** In an installation, the manager's bundle refers to the query worker's bundle, which must exist and work. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { QueryWorker } from '../../src/query-worker/index.ts';

// The build shares the processors with the other slow tests.
it('an installed manager can start its query worker', { timeout: 300_000 }, async () => {
  const destination = mkdtempSync(join(tmpdir(), 'nyx-installed-'));
  try {
    execFileSync(join(import.meta.dirname, '../../../../deploy/install'), [destination]);
    const manager = join(destination, 'usr/lib/nyx/lib/nyx-manager.js');
    const [, program = ''] =
      /new URL\("([^"]*nyx-query-worker[^"]*)", import\.meta\.url\)/.exec(readFileSync(manager, 'utf8')) ?? [];
    const queryWorker = new QueryWorker(new URL(program, pathToFileURL(manager)));
    const check = await queryWorker.ask('a test', 'check', () => ['colour: blue', 'nyx.yaml', {}]);
    // The thread loads the code of this query only on demand.
    const digest = await queryWorker.ask('a test', 'digestOf', () => ['colour: blue']);
    queryWorker.close();
    expect(digest).toBe('');
    expect(check.problems.map(({ code }) => code)).toContain('NYX_CONFIG_UNKNOWN_KEY');
  } finally {
    rmSync(destination, { recursive: true, force: true });
  }
});
