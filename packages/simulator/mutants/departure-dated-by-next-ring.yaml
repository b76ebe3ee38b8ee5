description: >-
  A departed node is recorded with the number of the first ring without it, so the record outranks its new incarnation.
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
