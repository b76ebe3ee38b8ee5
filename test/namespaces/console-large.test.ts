/** Tests the web console on five nodes with 40 resources. */
import { describe, expect, it } from 'vitest';
import { canBrowse, useConsole } from './console-bed.ts';

describe.skipIf(!canBrowse)('the console on the large cluster', () => {
  const bed = useConsole('large');

  it('has no accessibility violations', async () => {
    const { visitor } = bed();
    expect(await visitor.barriersOf(await visitor.enter('nyx-primary'))).toEqual([]);
  });
});
