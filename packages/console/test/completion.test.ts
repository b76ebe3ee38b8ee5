/** What the editor offers at a place of the configuration. */
import { editorSchema } from '@nyx/crm/configuration';
import { expect, it } from 'vitest';
import { type OfferSchema, offersAt } from '../src/model/completion.ts';

const LINES = [
  'cluster: shop',
  'timing: ',
  'resources:',
  '  web:',
  '    group:',
  '      server:',
  '        agent: ocf:heartbeat:nginx',
  '        ',
  'quorum:',
  '  two-node: ',
  '',
];
const wordsAt = (line: number): readonly string[] =>
  offersAt(editorSchema() as OfferSchema, LINES, line).map(({ word }) => word);

it.each([
  ['the keys of the document', 10, ['nodes', 'resources', 'fencing']],
  ['the keys of a resource in a group', 7, ['agent', 'parameters', 'operations']],
  ['the words that a value may be', 1, ['fast', 'default']],
  ['yes and no', 9, ['true', 'false']],
])('%s', (_, line, expected) => {
  expect(wordsAt(line)).toEqual(expect.arrayContaining([...expected]));
});

it('offers nothing of one place at another', () => {
  expect(wordsAt(7)).not.toContain('nodes');
  expect(wordsAt(10)).not.toContain('agent');
});
