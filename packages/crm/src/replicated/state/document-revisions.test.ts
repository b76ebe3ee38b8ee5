import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { emptyState } from './cluster-state.ts';
import { documentRevisions, replaceDocument } from './document-revisions.ts';

function stateAfter(documents: readonly string[]) {
  const state = emptyState().committed;
  for (const [index, document] of documents.entries()) {
    replaceDocument(state, document, {
      version: index + 1,
      at: '',
      by: 'alice',
      reason: `change ${index}`,
      origin: 'nyx.yaml',
    });
  }
  return state;
}

describe('earlier configurations', () => {
  it('are restored exactly, newest first, after any sequence of changes', () => {
    const text = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: fc.constantFrom('a', 'b', '\n') }));
    fc.assert(
      fc.property(fc.array(text, { maxLength: 30 }), (documents) => {
        const stored = JSON.parse(JSON.stringify(stateAfter(documents)));
        const kept = [...documentRevisions(stored)];
        expect(kept.map(({ document }) => document)).toEqual(documents.toReversed());
        expect(kept.map(({ documentRevision }) => documentRevision.version)).toEqual(
          documents.map((_, index) => index + 1).toReversed(),
        );
      }),
    );
  });

  it('are stored compactly, so 100 small changes to a large configuration are kept', () => {
    const body = 'x'.repeat(50_000);
    const documents = Array.from({ length: 120 }, (_, index) => `${body}\nstickiness: ${index}\n${body}`);
    const state = stateAfter(documents);
    expect([...documentRevisions(state)].map(({ document }) => document)).toEqual(documents.slice(-101).toReversed());
    expect(JSON.stringify(state.earlierRevisions).length).toBeLessThan(20_000);
  });

  it('are kept up to a size limit if they share no text, and the most recent is always kept', () => {
    const documents = ['a', 'b', 'c', 'd', 'e', 'f'].map((letter) => letter.repeat(50_000));
    expect([...documentRevisions(stateAfter(documents))].length).toBe(3);
    const large = ['a', 'b', 'c'].map((letter) => letter.repeat(1_000_000));
    expect([...documentRevisions(stateAfter(large))].map(({ document }) => document)).toEqual([large[2], large[1]]);
  });
});
