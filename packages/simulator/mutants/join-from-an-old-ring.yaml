description: Joins from before the present ring are followed.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      this.#context.committed.isOfThePast(from, join)
    replace: |
      join.ringSeq < 0
