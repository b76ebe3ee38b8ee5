description: A ring ID is used before its reservation is on disk.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/sequence-reservation.ts
    find: |
      seq <= this.#durable
    replace: |
      seq <= this.#asked
