import { DEFAULT_OPTIONS } from '@nyx/scheduler';
import { expect, it } from 'vitest';
import type { AttributeChange } from '../../replicated/messages/messages.ts';
import { type AttributeTable, withChange } from '../../replicated/state/agent-attributes.ts';
import { messageOf } from '../../reporting/catalog.ts';
import { placementAttributeChanges } from './attribute-changes.ts';

const model: Parameters<typeof placementAttributeChanges>[2] = {
  resources: [
    {
      kind: 'primitive',
      id: 'web',
      agent: { class: 'ocf', provider: 'heartbeat', type: 'nginx' },
      parameters: {},
      conditionalParameters: [
        {
          parameters: { port: '80' },
          condition: { kind: 'attribute', attribute: 'model', comparison: 'eq', value: 'old' },
        },
      ],
      settings: {},
      operations: [],
    },
  ],
  options: DEFAULT_OPTIONS,
  constraints: {
    locations: [
      {
        id: 'reachable',
        resource: 'web',
        rules: [
          {
            id: 'reached',
            condition: { kind: 'attribute', attribute: 'pingd', comparison: 'gt', value: '0' },
            score: 1,
          },
        ],
      },
    ],
    colocations: [],
    orders: [],
  },
};

const write = (
  table: AttributeTable,
  name: string,
  value: string | null,
  scope: AttributeChange['scope'] = 'transient',
): AttributeTable => withChange(table, { scope, owner: 'alpha', name, value, delayMs: null });

function changesText(...tables: Parameters<typeof placementAttributeChanges>): string | null {
  const parameters = placementAttributeChanges(...tables);
  return parameters && messageOf({ code: 'attributes-changed', parameters });
}

const before = write(write(write([], 'master-db', '5'), 'pingd', '100'), 'load', '0.1');

it.each<[string, (table: AttributeTable) => AttributeTable, string | null]>([
  ['a promotion score', (table) => write(table, 'master-db', '10'), 'the promotion score of db on alpha is now 10'],
  [
    'a deleted promotion score',
    (table) => write(table, 'master-db', null),
    'the promotion score of db on alpha is now unset',
  ],
  ['an attribute that a rule uses', (table) => write(table, 'pingd', '0'), 'attribute pingd of alpha is now 0'],
  [
    'an attribute that parameters depend on',
    (table) => write(table, 'model', 'old'),
    'attribute model of alpha is now old',
  ],
  ['an attribute that does not affect placement', (table) => write(table, 'load', '9.5'), null],
  ['a private attribute', (table) => write(table, 'master-db', '10', 'private'), null],
  ['a value that was changed back', (table) => write(write(table, 'pingd', '0'), 'pingd', '100'), null],
])('reports only changes that can affect placement: %s', (_, change, expected) => {
  expect(changesText(before, change(before), model)).toBe(expected);
});

it('lists only the last few of many changes', () => {
  const many = Array.from({ length: 9 }, (_, index) => `#health-${index}`);
  const now = many.reduce((table, name) => write(table, name, 'red'), before);
  expect(changesText(before, now, model)).toBe(
    'attribute #health-6 of alpha is now red, attribute #health-7 of alpha is now red, ' +
      'attribute #health-8 of alpha is now red, and 6 more attributes have changed',
  );
});
