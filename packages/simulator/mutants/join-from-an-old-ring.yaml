description: Join messages sent before the current ring formed are acted on.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      this.#context.committed.isStale(from, join)
    replace: |
      join.ringSeq < 0
