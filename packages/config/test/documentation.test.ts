/** Checks that the YAML examples in the documentation are valid and that the reference lists every key. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { editorSchema, readConfiguration } from '../src/index.ts';
import { LIMITS } from '../src/model/limits.ts';

const page = readFileSync(join(import.meta.dirname, '../../../docs/reference/configuration.md'), 'utf8');

/** Returns all keys that the schema defines, at any depth. */
function keysOf(schema: unknown): readonly string[] {
  if (typeof schema !== 'object' || schema === null) return [];
  const properties = 'properties' in schema ? Object.keys(schema.properties as object) : [];
  return [...properties, ...Object.values(schema).flatMap(keysOf)];
}

/** The context that partial examples need: two nodes and the resources that their constraints refer to. */
const HEAD = 'cluster: nyx\nnodes: { alpha: { id: 1, links: [10.0.0.1] }, beta: { id: 2, links: [10.0.0.2] } }\n';
const NAMED = ['web', 'database', 'report'];
const dummy = (id: string): string => `  ${id}: { agent: ocf:heartbeat:Dummy }\n`;

describe('docs/reference/configuration.md', () => {
  test('has a valid complete example', () => {
    const [, document = ''] = /```yaml\n(.*?)```/s.exec(page) ?? [];
    const result = readConfiguration(document, 'docs/reference/configuration.md');
    expect(result.ok ? result.warnings : result.errors.map(({ rendered }) => rendered)).toEqual([]);
  });

  test('has valid partial examples', () => {
    const [, ...parts] = [...page.matchAll(/```yaml\n(.*?)```/gs)].map(([, text = '']) => text);
    for (const part of parts) {
      const resources = part.includes('resources:') ? '' : `resources:\n${NAMED.map(dummy).join('')}`;
      const fencing = part.includes('fencing:') ? '' : 'fencing: unfenced\n';
      const result = readConfiguration(HEAD + fencing + resources + part, 'docs/reference/configuration.md');
      expect(result.ok ? [] : result.errors.map(({ rendered }) => rendered)).toEqual([]);
    }
    expect(parts.length).toBeGreaterThan(2);
  });

  test('states every limit', () => {
    const [, table = ''] = /## Limits(.*?)## Keys/s.exec(page) ?? [];
    const stated = [...table.matchAll(/\| (\d+) \|$/gm)].map(([, limit]) => Number(limit));
    expect(stated).toEqual(Object.values(LIMITS));
  });

  test('mentions every key', () => {
    expect([...new Set(keysOf(editorSchema()))].filter((key) => !page.includes(`\`${key}\``))).toEqual([]);
    expect(page).toContain('{ secret: NAME }');
  });
});

describe('docs/guides/recipes', () => {
  const directory = join(import.meta.dirname, '../../../docs/guides/recipes');
  const recipes = readdirSync(directory)
    .map((name) => readFileSync(join(directory, name), 'utf8'))
    .join('');
  const nodes = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
  nyx-secondary: { id: 2, links: [10.0.1.2] }
fencing:
  power: { agent: fence_ipmilan, targets: [nyx-primary, nyx-secondary] }
`;

  test.each([...recipes.matchAll(/```yaml\n(.*?)```/gs)].map(([, document = '']) => document))(
    'has a valid example: %s',
    (document) => {
      const result = readConfiguration(
        nodes + document.replace('resources:\n', `$&${dummy('data-files')}`),
        'docs/guides/recipes',
      );
      expect(result.ok ? result.warnings : result.errors.map(({ rendered }) => rendered)).toEqual([]);
    },
  );
});
