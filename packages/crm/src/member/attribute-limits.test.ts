/** The attribute limits keep a runaway agent from stalling the cluster, and are high enough for normal agents. */
import { describe, expect, it } from 'vitest';
import type { AttributeChange } from '../replicated/messages/messages.ts';
import { type AttributeTable, withChange } from '../replicated/state/agent-attributes.ts';
import { refusalByLimits } from './attribute-limits.ts';

const change = (name: string, value: string | null, owner = 'node-1'): AttributeChange => ({
  scope: 'permanent',
  owner,
  name,
  value,
  delayMs: null,
});

/** Writes each change that the limits accept. Returns the resulting table and the number of accepted changes. */
function written(changes: readonly AttributeChange[]): { readonly table: AttributeTable; readonly taken: number } {
  const taken = changes.reduce<{ table: AttributeTable; taken: number }>(
    (so, each) => (refusalByLimits(so.table, [each]) ? so : { table: withChange(so.table, each), taken: so.taken + 1 }),
    { table: [], taken: 0 },
  );
  return taken;
}

const many = (count: number, length: number): readonly AttributeChange[] =>
  Array.from({ length: count }, (_, index) => change(`attribute-${index}`, 'x'.repeat(length)));

describe('attribute limits', () => {
  it('allow the hundreds of long attributes that database agents write', () => {
    expect(written(many(300, 600)).taken).toBe(300);
  });

  it.each([
    ['a long name', change('n'.repeat(257), '1')],
    ['a long owner name', change('n', '1', 's'.repeat(257))],
    ['no name', change('', '1')],
    ['a long value', change('n', 'x'.repeat(100_000))],
  ])('reject a single invalid attribute: %s', (_, each) => {
    expect(refusalByLimits([], [each])?.code).toBe('NYX_CLUSTER_ATTRIBUTE_UNFIT');
  });

  it.each([
    ['many', many(2000, 1)],
    ['long ones', many(200, 16_000)],
  ])('apply per node, and still allow deleting and shortening attributes: %s', (_, changes) => {
    const { table, taken } = written(changes);
    expect(taken).toBeLessThan(changes.length);
    expect(refusalByLimits(table, [change('one-more', 'x'.repeat(16_000))])?.code).toBe(
      'NYX_CLUSTER_TOO_MANY_ATTRIBUTES',
    );
    expect(refusalByLimits(table, [change('attribute-0', null)])).toBeNull();
    expect(refusalByLimits(table, [change('attribute-0', '')])).toBeNull();
    expect(refusalByLimits(table, [change('one-more', '1', 'node-2')])).toBeNull();
  });
});
