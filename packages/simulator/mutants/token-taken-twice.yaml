description: A retransmitted token is processed a second time.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      token.tokenSeq <= this.#lastTokenSeq
    replace: |
      token.tokenSeq < this.#lastTokenSeq - 1
