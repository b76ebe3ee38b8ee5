import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { LineageEntry } from '../messages/messages.ts';
import { emptyState, type Proposal } from './cluster-state.ts';
import { commitVersion, compareLineage, missingVersions } from './lineage.ts';

const entries = (names: string): LineageEntry[] =>
  [...names].map((name, index) => ({ sequence: index + 1, digest: `${names.slice(0, index)}${name}` }));

describe('configuration histories', () => {
  it.each([
    ['', '', 'equal'],
    ['ab', 'ab', 'equal'],
    ['ab', 'a', 'ancestor'],
    ['ab', '', 'ancestor'],
    ['a', 'ab', 'descendant'],
    ['', 'a', 'descendant'],
    ['ab', 'ac', 'diverged'],
    ['abc', 'ad', 'diverged'],
  ] as const)('%s and %s: the second is %s', (ours, theirs, relation) => {
    expect(compareLineage(entries(ours), entries(theirs))).toBe(relation);
  });

  it('one history continues another exactly if it lacks none of its versions', () => {
    const lineage = fc.array(fc.constantFrom('a', 'b'), { maxLength: 6 }).map((parts) => entries(parts.join('')));
    fc.assert(
      fc.property(lineage, lineage, (ours, theirs) => {
        const relation = compareLineage(ours, theirs);
        const isCovered = missingVersions(ours, theirs).length === 0;
        expect(relation === 'equal' || relation === 'ancestor').toBe(isCovered);
      }),
    );
  });

  it('the same change to the same version has the same digest on every member, and a different history changes it', () => {
    const digest = (text: string): string => createHash('sha256').update(text).digest('hex');
    const proposal = (text: string): Proposal => ({
      commandId: 'c',
      author: 'alpha',
      requester: { by: 'alice', reason: '' },
      at: '',
      ring: '1.1',
      kind: 'configuration',
      summary: { code: 'configuration-changed', parameters: { origin: 'a test' } },
      origin: 'nyx.yaml',
      document: text,
      documentDigest: '',
      attributes: {},
      overrides: [],
      fencesFirst: false,
      revision: 1,
      durableOn: [],
    });
    const [first, second, third] = [emptyState(), emptyState(), emptyState()];
    for (const state of [first, second]) commitVersion(state, proposal('one'), digest);
    commitVersion(third, proposal('other'), digest);
    for (const state of [first, second, third]) commitVersion(state, proposal('two'), digest);
    expect(first.committed.version).toEqual(second.committed.version);
    expect(first.committed.version?.digest).not.toBe(third.committed.version?.digest);
    expect(first.committed.version?.predecessor).toBe(first.committed.bootstrap?.digest);
  });
});
