description: A member reports having received one more message than it has.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      lowers ? store.aru : token.aru
    replace: |
      lowers ? Math.min(store.aru + 1, seq) : token.aru
