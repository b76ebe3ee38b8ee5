/** Tests the order of the versions of a secret against a model that remembers which changes each node has heard of. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mergeVersions, nextVersion, noVersion } from '../src/core/secret-versions.ts';

const node = fc.nat(3);
const steps = fc.array(
  fc.oneof(fc.record({ node, epochMs: fc.nat(20), isRemoved: fc.boolean() }), fc.record({ node, from: node })),
  { maxLength: 30, size: 'max' },
);

it('whatever the clocks show, a change beats all that its author knew, and is contested if it beats another', () => {
  fc.assert(
    fc.property(steps, (history) => {
      const nodes = [0, 1, 2, 3].map(() => ({ known: noVersion('bmc'), heard: new Set<string>() }));
      const knownToAuthor = new Map([['', new Set<string>()]]);
      for (const [index, step] of history.entries()) {
        const own = nodes[step.node];
        const other = 'from' in step ? nodes[step.from] : own;
        if (!own || !other) throw new Error('no such node');
        if ('from' in step) {
          own.known = mergeVersions(own.known, other.known);
          own.heard = new Set([...own.heard, ...other.heard]);
        } else {
          own.known = nextVersion(own.known, step.isRemoved, { ...step, nonce: index.toString(16) });
          knownToAuthor.set(own.known.version, new Set(own.heard.add(own.known.version)));
        }
        expect(own.known.version).toBe([...own.heard].sort().at(-1) ?? '');
        expect(own.known.isContested).toBe(own.heard.size > (knownToAuthor.get(own.known.version)?.size ?? 0));
      }
    }),
  );
});
