description: Expected votes set at run time are lost when the nodes restart.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/quorum/expected-votes.ts
    find: |
      this.#setOrAll(durable)
    replace: |
      this.#setOrAll(null)
