description: A fencing report is applied to any incarnation of the node.
caught-by: --seeds 100 --from 6
edits:
  - file: packages/membership/src/core/ring/peer-ledger.ts
    find: |
      known && known.incarnation !== null && known.incarnation !== incarnation
    replace: |
      known && known.node !== node
