description: A failed link comes up again after a single reply.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/links/link-detector.ts
    find: |
      if (this.#hasBeenUp && this.#proofsInRow < REPLIES_FOR_LINK_UP) return 'proof';
    replace: ''
