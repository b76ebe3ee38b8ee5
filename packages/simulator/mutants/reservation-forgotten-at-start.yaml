description: A starting node reuses ring numbers from its last reservation.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/sequence-reservation.ts
    find: |
      this.#highest = durable
    replace: |
      this.#highest = Math.max(0, durable - 2048)
