description: Merging partitions do not exchange their state of absent peers.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/peer-ledger.ts
    find: |
      this.#isMember(id)
    replace: |
      !this.#isMember(id)
