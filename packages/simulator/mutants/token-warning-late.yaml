description: The token is declared lost too soon after the late-token warning.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      this.#lossTimeoutMs / 4
    replace: |
      this.#lossTimeoutMs / 40
