description: When partitions merge, a node that shut down gracefully is reported as lost.
caught-by: --seeds 100 --from 6
edits:
  - file: packages/membership/src/core/ring/peer-ledger.ts
    find: |
      { 'never-seen': 0, lost: 1, left: 2, fenced: 3 }
    replace: |
      { 'never-seen': 0, lost: 2, left: 1, fenced: 3 }
