description: A gathering node waits for the consensus timeout although a candidate announces a ring that ignores its joins.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/gathering.ts
    find: |
      committed.hasAbandoned(node, ring.seq)
    replace: |
      ring.seq > 0
