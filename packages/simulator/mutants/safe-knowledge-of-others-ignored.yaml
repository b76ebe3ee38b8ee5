description: When a ring ends, a member ignores which messages the other members knew to be safe.
caught-by: --seeds 60 --from 10
edits:
  - file: packages/membership/src/core/ordering/final-delivery.ts
    find: |
      Math.min(safeUpTo, ring.store.aru)
    replace: |
      Math.min(0, safeUpTo)
