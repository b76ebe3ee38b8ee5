/** The JSON Schema for editors must accept every configuration that Nyx accepts. */
import * as fc from 'fast-check';
import { Compile } from 'typebox/compile';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { editorSchema } from '../src/index.ts';
import { arbitraryConfiguration } from './arbitrary-configuration.ts';
import { renderConfiguration } from './render-configuration.ts';

describe('the schema for editors', () => {
  test('accepts every configuration that Nyx writes', () => {
    const validator = Compile(editorSchema());
    fc.assert(
      fc.property(arbitraryConfiguration, (configuration) => {
        const document: unknown = parse(renderConfiguration(configuration), { schema: 'core' });
        expect([...validator.Errors(document)]).toEqual([]);
      }),
      { numRuns: 50 },
    );
  });

  test('has a description for every key', () => {
    const unexplained = (value: unknown): readonly string[] => {
      if (typeof value !== 'object' || value === null) return [];
      const keys = Object.entries((value as { properties?: Record<string, object> }).properties ?? {});
      const own = keys.filter(([, schema]) => !('description' in schema || 'anyOf' in schema)).map(([key]) => key);
      return [...own, ...Object.values(value).flatMap(unexplained)];
    };
    expect(unexplained(editorSchema())).toEqual([]);
  });

  test.each([
    ['an unknown key', 'cluster: nyx\nnodes: { a: { id: 1, links: [10.0.0.1] } }\ncolour: blue\n'],
    [
      'a duration without a unit',
      'cluster: nyx\nnodes: { a: { id: 1, links: [10.0.0.1] } }\ndefaults: { operation-timeout: 20 }\n',
    ],
    ['a missing key', 'nodes: { a: { id: 1, links: [10.0.0.1] } }\n'],
    [
      'an unsupported resource type',
      'cluster: nyx\nnodes: { a: { id: 1, links: [10.0.0.1] } }\nresources: { d: { bundle: {} } }\n',
    ],
  ])('rejects %s', (_, document) => {
    expect(Compile(editorSchema()).Check(parse(document))).toBe(false);
  });
});
