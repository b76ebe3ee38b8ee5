import { expect, it } from 'vitest';
import type { InstanceLists } from '../messages.ts';
import { continued } from './instance-lists.ts';

const places = (...nodes: readonly string[]): InstanceLists['start'] =>
  nodes.map((node) => ({ resource: 'data', node }));

const lists = (changes: Partial<InstanceLists>): InstanceLists => ({
  ...{ start: [], stop: [], promote: [], demote: [], active: places('a', 'b', 'c'), promoted: [], unpromoted: [] },
  ...{ inactive: [], availableNodes: ['a', 'b', 'c'], allNodes: ['a', 'b', 'c'] },
  ...changes,
});

it('a promotion that was announced and given up for another is no longer told', () => {
  const before = lists({ promote: places('a') });
  expect(continued(before, lists({ promote: places('b') })).promote).toEqual(places('b'));
});

it('what was done stays told until the work is over, also where it was undone since', () => {
  const before = lists({
    demote: places('a'),
    promote: places('b'),
    stop: places('c'),
    start: places('c'),
    promoted: places('a'),
  });
  const afterDemotion = continued(before, lists({ promote: places('b') }));
  expect(afterDemotion).toEqual(before);
  expect(continued(before, lists({ promoted: places('b') }))).toEqual(before);
});

it('an instance keeps its number in all lists, although a later plan gives it another', () => {
  const numbered = (...nodes: readonly string[]) => nodes.map((node, index) => ({ resource: `data:${index}`, node }));
  const before = lists({ active: numbered('a', 'b'), promote: numbered('a') });
  const now = lists({ active: numbered('b', 'a'), promote: numbered('b') });
  expect(continued(before, now).promote).toEqual([{ resource: 'data:1', node: 'b' }]);
});
