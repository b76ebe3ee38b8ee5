description: A failed link comes up again after a single reply.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/links/link-detector.ts
    find: |
      if (this.#hasRisen && this.#proofsInRow < PROOFS_TO_RISE) return 'proof';
    replace: ''
