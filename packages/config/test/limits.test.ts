/** A configuration that exceeds a size limit is rejected, and the error report has a bounded size. */
import { describe, expect, it } from 'vitest';
import { checkDocument } from '../src/index.ts';
import { LIMITS } from '../src/model/limits.ts';

const HEAD = 'cluster: nyx\nnodes:\n  a: { id: 1, links: [10.0.0.1] }\nfencing: unfenced\n';
const lines = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join('\n');
const resources = (count: number): string =>
  `resources:\n${lines(count, (index) => `  res_${index}: { agent: ocf:a:b }`)}\n`;
const orders = (count: number, order: (index: number) => string): string =>
  `constraints:\n${lines(count, (index) => `  - order: [${order(index)}]`)}\n`;
const check = (document: string) => checkDocument(document, 'nyx.yaml', {});

describe('a configuration', () => {
  it.each([
    ['brackets', '['.repeat(20_000), 'nested too deeply'],
    ['brackets to parse', '['.repeat(900_000), 'too long'],
    ['lists within lists', `${'- '.repeat(20_000)}a`, 'nested too deeply'],
    ['lists to parse', `${'- '.repeat(400_000)}a`, 'too long'],
    ['keys', lines(90_000, (index) => `k${index}: 1`), 'too long'],
    ['comments', '#\n'.repeat(400_000), 'too long'],
    ['documents', '---\n'.repeat(20_000), 'second YAML document'],
    ['documents to parse', '---\n'.repeat(200_000), 'too long'],
    [
      'nodes',
      `cluster: nyx\nnodes:\n${lines(17, (index) => `  n${index}: { id: ${index + 1}, links: [10.0.0.${index + 1}] }`)}\nfencing: unfenced`,
      '`nodes` has 17 entries',
    ],
    ['resources', HEAD + resources(LIMITS.resources + 1), '`resources` has 1001 entries'],
    [
      'members of groups',
      `${HEAD}resources:\n  g:\n    group:\n${lines(LIMITS.resources, (index) => `      m${index}: { agent: ocf:a:b }`)}`,
      '`resources` has 1001 resources',
    ],
    [
      'instances of clones',
      `${HEAD}resources:\n${lines(2, (index) => `  c${index}: { clone: { instances: 501, per-node: 501 }, primitive: { agent: ocf:a:b } }`)}`,
      '`resources` has 1002 resources',
    ],
    [
      'constraints',
      HEAD + resources(200) + orders(5001, (index) => `res_${index % 199}, stop res_${Math.floor(index / 199)}`),
      '`constraints` has 5001 entries',
    ],
  ])('with too many %s is rejected', (_, document, message) => {
    const { valid, problems } = check(document);
    expect([valid, problems.map((problem) => problem.message).join()]).toEqual([
      false,
      expect.stringContaining(message),
    ]);
  });

  it.each([
    ['misspelled names', orders(2000, (index) => `res_${index}x, res_${index}y`)],
    [
      'circles',
      `${orders(999, (index) => `res_${index}, res_${index + 1}`)}${lines(450, (index) => `  - order: [res_${999 - index}, res_${index}]`)}`,
    ],
  ])('with %s everywhere yields 100 errors in a response of bounded size', (_, constraints) => {
    const { problems } = check(HEAD + resources(LIMITS.resources) + constraints);
    expect(problems).toHaveLength(100);
    expect(JSON.stringify(problems).length).toBeLessThan(1_000_000);
  });

  it('of the maximum size is accepted', () => {
    expect(
      check(HEAD + resources(LIMITS.resources) + orders(999, (index) => `res_${index}, res_${index + 1}`)),
    ).toEqual({ valid: true, featureLevel: 1, problems: [] });
  });
});
