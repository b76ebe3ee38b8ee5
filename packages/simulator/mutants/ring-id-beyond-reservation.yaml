description: A ring id is used before its reservation is durable.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/sequence-reservation.ts
    find: |
      seq <= this.#durable
    replace: |
      seq <= this.#asked
