/** Tests the web console on the shape of the reference deployment. */
import { describe, expect, it } from 'vitest';
import { canBrowse, useConsole } from './console-bed.ts';

describe.skipIf(!canBrowse)('the console on the reference cluster', () => {
  const bed = useConsole('reference');

  it('has no accessibility violations', async () => {
    const { visitor } = bed();
    expect(await visitor.barriersOf(await visitor.enter('nyx-primary'))).toEqual([]);
  });
});
