import { expect, it } from 'vitest';
import type { InstanceLists } from '../../replicated/messages/messages.ts';
import { continueLists } from './instance-lists.ts';

const places = (...nodes: readonly string[]): InstanceLists['start'] =>
  nodes.map((node) => ({ resource: 'data', node }));

const lists = (changes: Partial<InstanceLists>): InstanceLists => ({
  start: [],
  stop: [],
  promote: [],
  demote: [],
  active: places('a', 'b', 'c'),
  promoted: [],
  unpromoted: [],
  inactive: [],
  availableNodes: ['a', 'b', 'c'],
  allNodes: ['a', 'b', 'c'],
  ...changes,
});

it('drops an announced promotion from the notification lists when another promotion replaces it', () => {
  const before = lists({ promote: places('a') });
  expect(continueLists(before, lists({ promote: places('b') })).promote).toEqual(places('b'));
});

it('keeps completed actions in the notification lists until the transition ends, even if they were undone', () => {
  const before = lists({
    demote: places('a'),
    promote: places('b'),
    stop: places('c'),
    start: places('c'),
    promoted: places('a'),
  });
  const afterDemotion = continueLists(before, lists({ promote: places('b') }));
  expect(afterDemotion).toEqual(before);
  expect(continueLists(before, lists({ promoted: places('b') }))).toEqual(before);
});

it('keeps the number of an instance in all lists even if a later plan renumbers it', () => {
  const numbered = (...nodes: readonly string[]) => nodes.map((node, index) => ({ resource: `data:${index}`, node }));
  const before = lists({ active: numbered('a', 'b'), promote: numbered('a') });
  const now = lists({ active: numbered('b', 'a'), promote: numbered('b') });
  expect(continueLists(before, now).promote).toEqual([{ resource: 'data:1', node: 'b' }]);
});
