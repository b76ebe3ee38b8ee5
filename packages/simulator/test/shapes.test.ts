/** Checks that generated shapes are valid configurations, and that they use every feature that affects ordering. */
import { cachingEnvironment } from '@nyx/crm/core';
import { expect, test } from 'vitest';
import { makeManagedScenario } from '../src/managed/scenario/managed-scenario.ts';
import { documentOf } from '../src/managed/world/documents.ts';
import { SeededRandom } from '../src/world/seeded-random.ts';

const DOCUMENTS = Array.from({ length: 150 }, (_, seed) =>
  documentOf(makeManagedScenario(new SeededRandom(`shape ${seed}`), 'shapes').terms),
);

test('every shape is a valid configuration', () => {
  const { readDocument } = cachingEnvironment();
  expect(DOCUMENTS.map((document) => readDocument(document, 'shape.yaml')).filter(({ ok }) => !ok)).toEqual([]);
});

test.each([
  /app-.: \{ group:/,
  /clone: \{[^}]*\}, group:/,
  /promotable: \{[^}]*\}, group:/,
  /promotable: \{[^}]*notify: true/,
  /interleave: false/,
  /ordered: true/,
  /unique: true/,
  /minimum: 1/,
  /live-migration: true/,
  /order: \[promote /,
  /order: \[\S+, promote /,
  /order: \[stop /,
  /order: \[\[/,
  /order: \[\{ any: /,
  /kind: optional/,
  /kind: serialize/,
  /symmetrical: false/,
  /colocate: \S+ with: promoted /,
  /separate: /,
  /avoid: reach/,
  /score-attribute: /,
])('some shape matches %s', (pattern) => {
  expect(DOCUMENTS.some((document) => pattern.test(document))).toBe(true);
});
