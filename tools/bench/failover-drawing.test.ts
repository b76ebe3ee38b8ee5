import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type DrawnFailover, drawFailover } from './failover-drawing.ts';

const numbersIn = (svg: string, pattern: RegExp): readonly number[] =>
  [...svg.matchAll(pattern)].map(([, x]) => Number(x));

describe('the failover graph', () => {
  it('draws a bar for each nonzero phase and keeps all bars inside the image, for any outage length', () => {
    const lengths = fc.array(fc.integer({ min: 0, max: 30_000 }), { minLength: 1, maxLength: 9 });
    const property = fc.property(lengths, (lengthsMs) => {
      let fromMs = 0;
      const parts = lengthsMs.map((ms, index) => {
        const part = { name: `part ${index} <&>`, fromMs, ms };
        fromMs += ms;
        return part;
      });
      fc.pre(fromMs > 0);
      const pages = [-10, 0, fromMs, fromMs + 10].map((atMs) => ({ atMs, node: atMs > 0 ? 'beta' : 'alpha' }));
      const failover: DrawnFailover = {
        deadNode: 'alpha',
        newNode: 'beta',
        lastPageMs: 0,
        firstPageMs: fromMs,
        pages,
        parts,
      };
      const svg = drawFailover(failover, 'light');
      const begins = numbersIn(svg, /<rect x="([\d.]+)"/g);
      const widths = numbersIn(svg, /<rect [^>]* width="([\d.]+)"/g);
      const width = numbersIn(svg, /<svg [^>]* width="(\d+)"/g)[0] ?? 0;
      expect(begins).toHaveLength(lengthsMs.filter((ms) => ms > 0).length);
      expect(begins.every((begin, index) => begin + (widths[index] ?? Number.NaN) <= width)).toBe(true);
      expect(svg).not.toContain('<&>');
    });
    fc.assert(property);
  });
});
