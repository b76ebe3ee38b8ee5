/** Tests that the random clusters use every key of the configuration schema, except those that are listed with a reason. */
import { readNewConfiguration } from '@nyx/config';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { makeManagedScenario } from '../src/managed/scenario/managed-scenario.ts';
import { documentOf } from '../src/managed/world/documents.ts';
import { allSchemaItems, IRRELEVANT, NOT_SUPPORTED, schemaItemsIn } from '../src/managed/world/schema-keys.ts';
import { SeededRandom } from '../src/world/seeded-random.ts';

const draw = (scenario: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, seed) =>
    documentOf(makeManagedScenario(new SeededRandom(`schema ${seed}`), scenario).terms),
  );

const documents = [
  ...draw('witness', 10),
  ...draw('votes', 5),
  ...draw('alerts', 5),
  ...draw('settings', 300),
  ...draw('on-fail', 40),
];
const excused = Object.keys({ ...IRRELEVANT, ...NOT_SUPPORTED });
const isWithin = (item: string, key: string): boolean =>
  item === key || [`${key}.`, `${key}=`].some((start) => item.startsWith(start));

test('every key and every enumerated value is drawn, unless it is listed with a reason', () => {
  const drawn = new Set(documents.flatMap((document) => schemaItemsIn(parse(document))));
  const missing = allSchemaItems().filter((item) => !drawn.has(item));
  expect(
    missing.filter((item) => !excused.some((key) => isWithin(item, key))),
    'never drawn',
  ).toEqual([]);
  expect(
    excused.filter((key) => !missing.includes(key)),
    'listed, but drawn or not in the schema',
  ).toEqual([]);
});

test('the drawn configurations are valid', () => {
  for (const document of documents.slice(0, 110)) {
    const read = readNewConfiguration(document, 'drawn.yaml');
    expect(read.ok ? [] : read.errors.map(({ rendered }) => rendered), document).toEqual([]);
  }
});
