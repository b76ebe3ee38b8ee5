description: A node that starts does not take its last reservation for used.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/sequence-reservation.ts
    find: |
      this.#highest = durable
    replace: |
      this.#highest = Math.max(0, durable - 2048)
