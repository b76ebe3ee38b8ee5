description: A message counts as safe after one token visit instead of two.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      Math.min(this.#lastSentAru, token.aru)
    replace: |
      token.aru
