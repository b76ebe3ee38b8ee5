/** Tests that whenever the fast XML parser accepts a document, its result equals that of the strict parser. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { did, STARTED, smallCib } from '../../test/small-cib.ts';
import { parseStrictly } from './parse-xml.ts';
import { parsePlainXml } from './plain-xml.ts';

const BOUNDS = { depthMax: 100, elementsMax: 1000 };
const DUMMY = '<primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>';
const document = `<?xml version="1.0" encoding="UTF-8"?>
<!-- what runs -->
${smallCib({ nodes: ['n1', 'n2'], resources: DUMMY, history: { n1: did('a', [STARTED]) } })}
`;

/** Fragments that make a document invalid or unusual when they are inserted into it. */
const PIECES = ['<', '>', '/', '"', "'", '=', ' ', '\n', '\t', '\r', '-', '!', '?', 'é', '\u0001', '\ud800', '😀', ':']
  .concat(['&amp;', '&x;', '<x/>', '</x>', '<x>', '<!-- x -->', '<!---->', '<!-- - -- -->', ']]>', '<?x y?>'])
  .concat([
    '<![CDATA[x]]>',
    'id="z"',
    ' id="z"',
    ' x="1"',
    ' __proto__="1"',
    ' constructor="1"',
    '<!DOCTYPE cib>',
    'text',
  ]);

const change = fc.record({ at: fc.nat(document.length), drop: fc.nat(3), piece: fc.constantFrom(...PIECES, '') });

it('returns the same tree as the strict parser for every document that it accepts', () => {
  expect(parsePlainXml(document, BOUNDS)).toEqual(parseStrictly(document));
  let read = 0;
  fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 2 }), (changes) => {
      const text = changes.reduce(
        (all, { at, drop, piece }) => all.slice(0, at) + piece + all.slice(at + drop),
        document,
      );
      const plain = parsePlainXml(text, BOUNDS);
      if (!plain) return;
      read += 1;
      expect(plain).toEqual(parseStrictly(text));
    }),
    { numRuns: 3000 },
  );
  expect(read).toBeGreaterThan(100);
});

it.each([
  ['too many elements', `<a>${'<b/>'.repeat(1000)}</a>`],
  ['excessive nesting', `${'<a>'.repeat(101)}${'</a>'.repeat(101)}`],
  ['a second root', '<a/><b/>'],
  ['an unclosed element', '<a><b></a>'],
  ['a duplicate attribute', '<a x="1" x="2"/>'],
])('leaves %s to the strict parser', (_what, text) => {
  expect(parsePlainXml(text, BOUNDS)).toBeNull();
});
