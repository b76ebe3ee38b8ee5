/** Counts the processes that repeated queries start. `test/namespaces/support/operator-limits.ts` does so for a whole node. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { sharedProbes } from '../../crm/src/io/recovery.ts';
import { apiFixture } from './fixtures.ts';

const run = promisify(execFile);

/** Returns a program, and a check that it has run at most once a second. */
function countedProgram() {
  const fixture = apiFixture();
  onTestFinished(() => fixture.remove());
  const program = join(fixture.directory, 'program');
  writeFileSync(program, '#!/bin/sh\necho >>"$0.starts"\n', { mode: 0o755 });
  const startMs = performance.now();
  const expectBounded = (): void => {
    const starts = readFileSync(`${program}.starts`).length;
    expect(starts).toBeLessThanOrEqual(1 + (performance.now() - startMs) / 1000);
  };
  return { fixture, program, expectBounded };
}

it('metrics requests share one query of the volumes', async () => {
  const { fixture, program, expectBounded } = countedProgram();
  await fixture.start({ volumes: () => run(program).then(() => []), tls: null });
  await run('curl', ['-sf', '--unix-socket', fixture.socketPath, ...Array(30).fill('http://nyx/metrics')]);
  expectBounded();
});

it('recovery queries share one probe of an absent node', async () => {
  const { program, expectBounded } = countedProgram();
  const probes = sharedProbes(() => run(program).then(() => null));
  for (let count = 0; count < 30; count++) await probes.answersOf(['10.0.0.1']);
  expectBounded();
});
