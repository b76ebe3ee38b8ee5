/** Property-based tests for parsing and writing configurations. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { agentsNamed, placedPrimitives, readConfiguration, settingsOfNode } from '../src/index.ts';
import { arbitraryConfiguration } from './arbitrary-configuration.ts';
import { KNOWN_HOST } from './known-host.ts';
import { renderConfiguration } from './render-configuration.ts';

const GOLDEN = join(import.meta.dirname, 'golden');
const documents = readdirSync(GOLDEN)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => readFileSync(join(GOLDEN, name)));

/** Parses the input and asserts the invariants of every result. */
function read(document: string | Uint8Array) {
  const result = readConfiguration(document, 'nyx.yaml', KNOWN_HOST);
  agentsNamed(document);
  const problems = result.ok ? result.warnings : result.errors;
  if (!result.ok) expect(problems.some(({ severity }) => severity === 'error')).toBe(true);
  for (const problem of problems) {
    expect(problem.line).toBeGreaterThanOrEqual(1);
    expect(problem.column).toBeGreaterThanOrEqual(1);
    expect(problem.rendered).not.toMatch(/[^\P{Cc}\n]/u);
  }
}

describe('parsing a configuration', () => {
  test('never throws on arbitrary text', () => {
    fc.assert(fc.property(fc.string({ unit: 'binary', maxLength: 400 }), read), { numRuns: 100 });
  });

  test('never throws on arbitrary bytes', () => {
    fc.assert(fc.property(fc.uint8Array({ maxLength: 400 }), read), { numRuns: 100 });
  });

  test('never throws on random YAML punctuation', () => {
    const signs = fc.constantFrom(
      '{',
      '}',
      '[',
      ']',
      ': ',
      ',',
      '\n',
      '  ',
      '- ',
      '&a ',
      '*a',
      '!',
      '|',
      '>',
      '"',
      "'",
      '#',
      '?',
      '\t',
      '---',
      'nodes',
      'cluster',
      'fencing',
      'resources',
      '__proto__',
      'constructor',
      '1',
      '~',
      '<<',
    );
    fc.assert(
      fc.property(
        fc.array(signs, { maxLength: 60 }).map((parts) => parts.join('')),
        read,
      ),
      { numRuns: 200 },
    );
  });

  test('never throws on a corrupted valid file', () => {
    const damage = fc.tuple(
      fc.constantFrom(...documents),
      fc.nat(),
      fc.nat({ max: 12 }),
      fc.uint8Array({ maxLength: 6 }),
    );
    fc.assert(
      fc.property(damage, ([document, at, removed, added]) => {
        const start = at % document.length;
        read(Buffer.concat([document.subarray(0, start), added, document.subarray(start + removed)]));
      }),
      { numRuns: 200 },
    );
  });

  test.each([
    ['empty lines at the beginning', '\n\n'],
    ['brackets within brackets', '['.repeat(50_000)],
    ['mappings within mappings', `a: ${'{ a: '.repeat(25_000)}`],
    [
      'an alias bomb',
      `a: &a [x]\n${Array.from({ length: 40 }, (_, index) => `b${index}: &b${index} [*a, *a]`).join('\n')}`,
    ],
    ['a tab in the name of a parameter', 'resources: { r: { agent: ocf:heartbeat:IPaddr2, parameters: { i\t x } } }'],
    ['many keys', Array.from({ length: 10_000 }, (_, index) => `k${index}: 1`).join('\n')],
    ['a long key', `${'k'.repeat(500_000)}: 1`],
    ['an oversized file', `# ${'x'.repeat(2_000_000)}`],
  ])('rejects %s without exhausting the stack or memory', (_, document) => {
    read(document);
    expect(readConfiguration(document, 'nyx.yaml').ok).toBe(false);
  });
});

describe('writing a configuration and parsing it again', () => {
  test('gives an equal configuration', () => {
    fc.assert(
      fc.property(arbitraryConfiguration, (configuration) => {
        const result = readConfiguration(renderConfiguration(configuration), 'rendered');
        expect(result.ok ? result.configuration : result.errors.map(({ rendered }) => rendered)).toEqual(configuration);
      }),
      { numRuns: 100 },
    );
  });
});

describe('values derived from a configuration', () => {
  test('every node finds its settings, and the shared settings are equal on all nodes', () => {
    fc.assert(
      fc.property(arbitraryConfiguration, (configuration) => {
        const settings = configuration.nodes.map(({ name }) => settingsOfNode(configuration, name));
        expect(settings.map((each) => each?.self)).toEqual(configuration.nodes.map(({ name }) => name));
        for (const each of settings) expect(each?.shared).toEqual(settings[0]?.shared);
      }),
      { numRuns: 50 },
    );
  });

  test('a primitive inherits meta attributes from its group or clone, and then from the defaults', () => {
    fc.assert(
      fc.property(arbitraryConfiguration, (configuration) => {
        for (const { primitive, group, clone, meta } of placedPrimitives(configuration)) {
          const groupMeta = configuration.resources.find(({ id }) => id === (clone?.id ?? group))?.meta ?? {};
          const { operationTimeoutMs: _, ...defaults } = configuration.defaults;
          expect(meta).toEqual({ ...defaults, ...groupMeta, ...primitive.meta });
        }
      }),
      { numRuns: 50 },
    );
  });
});
