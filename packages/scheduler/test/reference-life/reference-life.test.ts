/**
 * Golden-file tests for the lifecycle of the reference deployment: the actions in each scenario, their order and their
 * reasons.
 *
 * A changed golden file means a changed scheduling decision. Compare it with the intent in its first line before
 * accepting it with `vitest run -u`.
 */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { schedule } from '../../src/index.ts';
import { LIFECYCLE } from './life.ts';
import { render } from './render.ts';

describe('the lifecycle of the reference deployment', () => {
  it.each(LIFECYCLE)('$name: $intent', async (moment) => {
    await expect(render(moment)).toMatchFileSnapshot(join(import.meta.dirname, 'golden', `${moment.name}.txt`));
  });

  it('never promotes two DRBD instances, and runs the service only where DRBD is promoted', () => {
    for (const { name, model } of LIFECYCLE) {
      const { resources } = schedule(model).assignment;
      const promoted = resources.filter(({ nextRole }) => nextRole === 'Promoted').map(({ nextNode }) => nextNode);
      const service = resources.filter(({ top, nextNode }) => top === 'nyx-service' && nextNode !== null);
      expect(promoted.length, name).toBeLessThanOrEqual(1);
      for (const { nextNode } of service) expect(promoted, name).toContain(nextNode);
    }
  });
});
