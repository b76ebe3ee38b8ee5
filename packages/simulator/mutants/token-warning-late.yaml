description: A token that is late is warned of when it is nearly lost, and called lost too early.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      this.#lossTimeoutMs / 4
    replace: |
      this.#lossTimeoutMs / 40
