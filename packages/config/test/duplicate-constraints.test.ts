/** Tests that only equal constraints are duplicates. */
import { expect, test } from 'vitest';
import { readNewConfiguration } from '../src/index.ts';

const DUMMY = '{ agent: "ocf:heartbeat:Dummy" }';

function errorsOf(...constraints: readonly string[]): readonly string[] {
  const document = `cluster: test
nodes: { one: { id: 1, links: [10.0.0.1] } }
fencing: unfenced
resources: { a: ${DUMMY}, b: ${DUMMY}, c: ${DUMMY} }
constraints: [${constraints.map((each) => `{ ${each} }`).join(', ')}]`;
  const read = readNewConfiguration(document, 'nyx.yaml');
  return read.ok ? [] : read.errors.flatMap(({ severity, code }) => (severity === 'error' ? code : []));
}

test.each([
  ['a ban of a preferred node', 'locate: a, prefer: one', 'locate: a, avoid: one, score: must'],
  ['a ban of a required node', 'locate: a, prefer: one, score: must', 'locate: a, avoid: one, score: must'],
  ['a ban of an avoided node', 'locate: a, avoid: one', 'locate: a, avoid: one, score: must'],
  ['another discovery', 'locate: a, avoid: one', 'locate: a, avoid: one, discovery: never'],
  ['the other direction', 'colocate: a, with: b', 'colocate: b, with: a'],
  ['another score', 'colocate: a, with: b', 'colocate: a, with: b, score: 5'],
  ['another attribute', 'separate: a, from: b', 'separate: a, from: b, by: rack'],
  ['a separation within a rack', 'colocate: a, with: b, by: rack', 'separate: a, from: b'],
  ['another kind of order', 'order: [a, b], kind: optional', 'order: [a, b], kind: serialize'],
  ['another symmetry', 'order: [a, b], kind: optional', 'order: [a, b], symmetrical: false'],
])('%s is no duplicate', (_, one, other) => {
  expect(errorsOf(one, other)).toEqual([]);
});

test.each([
  ['in a list', 'locate: [a, b], prefer: one', 'locate: b, prefer: one'],
  ['with other spaces', 'locate: a, prefer: pingd > 0', 'locate: a, prefer: pingd  >  0'],
  ['with the defaults of a separation', 'separate: [a, c], from: b', 'separate: a, from: b, score: must'],
  ['with the defaults of an order', 'order: [a, b]', 'order: [start a, b], kind: mandatory, symmetrical: true'],
])('an equal constraint %s is a duplicate', (_, one, other) => {
  expect(errorsOf(one, other)).toEqual(['NYX_CONFIG_DUPLICATE_CONSTRAINT']);
});
