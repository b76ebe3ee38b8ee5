description: A message is taken for safe after one sight of the token instead of two.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      Math.min(this.#lastSentAru, token.aru)
    replace: |
      token.aru
