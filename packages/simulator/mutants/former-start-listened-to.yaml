description: What a former start of a peer has sent counts still.
caught-by: --seeds 100 --from 5
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      peers.incarnation(from) !== incarnation
    replace: |
      peers.incarnation(from) === null
