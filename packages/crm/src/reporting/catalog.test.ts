import { expect, expectTypeOf, it } from 'vitest';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { writeEntry } from '../replicated/reporting/record.ts';
import { emptyState } from '../replicated/state/cluster-state.ts';
import { CATALOG_PARTS, type ClusterEvent, messageOf, renderEntry } from './catalog.ts';
import { attributed } from './command-events.ts';
import { type Phrase, phrase } from './phrases.ts';

const writer = { by: 'alpha', epochMs: 0 };

it('defines each code once', () => {
  const codes = CATALOG_PARTS.flatMap((part) => Object.keys(part));
  expect(codes).toEqual([...new Set(codes)]);
});

it('replicates the code and parameters, and adds the text for clients', () => {
  const state = emptyState();
  const event = { code: 'resource-moved', parameters: { resource: 'web', from: 'alpha', to: 'beta' } } as const;
  writeEntry(state, writer, event);
  expect(reportingOf(state).journal[0]).not.toHaveProperty('message');
  expect(reportingOf(state).journal.map(renderEntry)).toMatchObject([
    { ...event, kind: 'failover', message: 'web is now running on beta (previously on alpha)' },
  ]);
});

it('rejects an unknown code and wrong parameters at compile time', () => {
  expectTypeOf<{ code: 'node-joined'; parameters: { node: string } }>().toExtend<ClusterEvent>();
  expectTypeOf<{ code: 'node-exploded'; parameters: { node: string } }>().not.toExtend<ClusterEvent>();
  expectTypeOf<{ code: 'node-joined'; parameters: { resource: string } }>().not.toExtend<ClusterEvent>();
});

it('names the requester and the version in the event of a command, but not in its summary', () => {
  const summary = { code: 'user-deleted', parameters: { name: 'bob' } } as const;
  expect(messageOf(summary)).toBe('user bob was deleted');
  expect(messageOf(attributed(summary, { requester: { by: 'alice', reason: 'left' }, version: 7 }))).toBe(
    'user bob was deleted (version 7, by alice: “left”)',
  );
});

it.each([
  ['an unknown code', 'node-upgraded'],
  ['a code that is the name of an object property', 'constructor'],
  ['parameters that the template cannot use', 'node-left'],
])('shows the code and parameters of an event with %s', (_, code) => {
  expect(messageOf({ code, parameters: { node: 'beta' } })).toBe(`${code} {"node":"beta"}`);
});

it.each<[string, Phrase, string]>([
  [
    'nested phrases',
    phrase('with-grace-period', { origin: phrase('no-fence-race'), ms: 1500 }),
    'a lost node gets a grace period of 1.5 s to return; only the partition with quorum may fence',
  ],
  ['plain text', 'the peer runs more services', 'the peer runs more services'],
  ['an unknown phrase', JSON.parse('{ "code": "future", "parameters": { "ms": 1 } }'), 'future {"ms":1}'],
])('renders an event with %s', (_, reason, text) => {
  const stored = JSON.stringify({ code: 'fencing-delayed', parameters: { target: 'beta', delayMs: 5, reason } });
  expect(messageOf(JSON.parse(stored))).toBe(`the DC waits another 5 ms before it fences beta: ${text}`);
});
