description: What another member knew to be safe is not counted at the end of a ring.
caught-by: --seeds 60 --from 10
edits:
  - file: packages/membership/src/core/ordering/final-delivery.ts
    find: |
      Math.min(safeUpTo, ring.store.aru)
    replace: |
      Math.min(0, safeUpTo)
