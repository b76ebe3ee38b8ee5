import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

const FUZZ = fileURLToPath(new URL('../tools/fuzz.ts', import.meta.url));
/** A generous timeout, because the test is CPU-bound and may run on a busy machine. */
const DEADLINE_MS = 600_000;

describe('fuzzing with a faulty member and faulty clients', () => {
  it('leaves correct members able to form a ring and correct clients served', {
    timeout: DEADLINE_MS,
  }, () => {
    const output = execFileSync(
      process.execPath,
      ['--expose-gc', FUZZ, '--datagrams', '20000', '--client-frames', '20000', '--seed', '1'],
      {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'ignore'],
      },
    );
    const result = JSON.parse(output) as {
      failures: unknown;
      mutatedBeforeSealing: number;
      drops: Record<string, number>;
      clients: { clientsGone: Record<string, number>; refusals: Record<string, number> };
    };
    expect(result.failures).toEqual([]);
    expect(result.mutatedBeforeSealing).toBeGreaterThan(10_000);
    for (const reason of ['undecodable', 'invalid', 'foreign-ring', 'not-authentic', 'replayed']) {
      expect(result.drops[reason]).toBeGreaterThan(0);
    }
    for (const how of ['malformed', 'process-died', 'too-slow'])
      expect(result.clients.clientsGone[how]).toBeGreaterThan(0);
    for (const code of ['CLIENT_MALFORMED', 'FORMAT_UNKNOWN', 'REQUEST_INVALID', 'QUORUM_IMPOSSIBLE']) {
      expect(result.clients.refusals[`NYX_RING_${code}`]).toBeGreaterThan(0);
    }
  });
});
