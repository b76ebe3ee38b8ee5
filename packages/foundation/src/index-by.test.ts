import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { indexBy } from './index-by.ts';

test('a lookup equals a filter, while items are appended and removed from both ends', () => {
  const key = fc.constantFrom('a', 'b', 'c');
  const step = fc.record({ appended: fc.array(key, { maxLength: 3 }), shifts: fc.nat(1), pops: fc.nat(1), key });
  fc.assert(
    fc.property(fc.array(step), (steps) => {
      const lookUp = indexBy((item: { key: string }) => item.key);
      const items: { key: string; number: number }[] = [];
      let number = 0;
      for (const { appended, shifts, pops, key } of steps) {
        if (shifts) items.shift();
        if (pops) items.pop();
        items.push(...appended.map((each) => ({ key: each, number: number++ })));
        expect(lookUp(items, key)).toEqual(items.filter((item) => item.key === key));
      }
    }),
  );
});
