description: Frames from a previous incarnation of a peer are still accepted.
caught-by: --seeds 100 --from 5
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      peers.incarnation(from) !== incarnation
    replace: |
      peers.incarnation(from) === null
