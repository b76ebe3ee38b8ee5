/** Every key and value of the configuration belongs to a feature level, so that no node meets one that it cannot read. */
import { readFileSync } from 'node:fs';
import { Type } from 'typebox';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { placesOf } from '../../config/src/document/places.ts';
import { problemList } from '../../config/src/document/problem-list.ts';
import { readShape } from '../../config/src/document/read-shape.ts';
import { variantsOf } from '../../config/src/document/schema-words.ts';
import { DocumentSchema } from '../../config/src/schema/document-schema.ts';
import { Mapping, type SchemaNode, schemaNode } from '../../config/src/schema/schema-vocabulary.ts';
import { FEATURE_LEVEL } from '../src/replicated/apply/feature-level.ts';

/** Lists everything that `schema` accepts, as `LEVEL PATH VALUE`. Limits are included: an older node enforces its own. */
function featuresOf(schema: SchemaNode, path = '', outerLevel = 1): readonly string[] {
  return variantsOf(schema).flatMap((variant) => {
    const { nyx = {}, properties = {}, patternProperties = {}, items, required = [] } = variant;
    if (nyx.notYet !== undefined) return [];
    const level = Math.max(outerLevel, schema.nyx?.since ?? 1, nyx.since ?? 1);
    const { minimum, maximum, minItems, maxItems, maxProperties } = variant;
    const limits = [nyx.minMs, nyx.maxMs, minimum, maximum, minItems, maxItems, maxProperties, ...required];
    const value = variant.const === undefined ? (nyx.form ?? nyx.keys ?? variant.type) : `=${variant.const}`;
    return [
      [level, path || '.', value, ...limits.filter((limit) => limit !== undefined)].join(' '),
      ...Object.entries(properties).flatMap(([key, inner]) => featuresOf(inner, `${path}.${key}`, level)),
      ...Object.values(patternProperties).flatMap((inner) => featuresOf(inner, `${path}.*`, level)),
      ...(items ? featuresOf(items, `${path}[]`, level) : []),
    ];
  });
}

const features = [...new Set(featuresOf(schemaNode(DocumentSchema)))];
const levelOf = (feature: string): number => Number.parseInt(feature, 10);

// Deliberately not a snapshot, which `vitest -u` would update without anybody choosing a level.
const recorded = readFileSync(new URL('feature-levels.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');

it('has a recorded feature level for every key and value', () => {
  expect(
    features.filter((feature) => !recorded.includes(feature)).join('\n'),
    'Mark new keys and values with `nyx: { since: LEVEL }`, using a level that no release has had yet. Then add these lines to feature-levels.txt',
  ).toBe('');
});

it('still accepts every key and value of the recorded feature levels', () => {
  expect(recorded.filter((feature) => !features.includes(feature))).toEqual([]);
});

it('has no key or value above the feature level of this release', () => {
  expect(features.filter((feature) => levelOf(feature) > FEATURE_LEVEL)).toEqual([]);
});

it.each([
  ['policy: old', 1],
  ['policy: new', 3],
  ['added: true', 2],
  ['list: [{ added: false }]', 4],
])('finds the feature level that "%s" needs', (text, level) => {
  const added = (since: number) => Type.Optional(Type.Boolean({ nyx: { since } }));
  const schema = Mapping({
    policy: Type.Optional(Type.Union([Type.Literal('old'), Type.Literal('new', { nyx: { since: 3 } })])),
    added: added(2),
    list: Type.Optional(Type.Array(Mapping({ added: added(4) }))),
  });
  const reading = { places: placesOf(), problems: problemList('', text), featureLevel: 1 };
  readShape(parseDocument(text).contents, schemaNode(schema), [], reading);
  expect(reading.featureLevel).toBe(level);
});
