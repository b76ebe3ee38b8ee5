description: A node that is gone counts as having been in the first ring without it, and so later than a new start of it.
caught-by: --seeds 150 --from 1
edits:
  - file: packages/membership/src/core/ring/peer-ledger.ts
    find: |
      if (stays) continue;
      const known = this.#known.get(node);
    replace: |
      if (stays) continue;
      const known = this.#known.get(node);
      if (known) this.#known.set(node, { ...known, ringSeq });
