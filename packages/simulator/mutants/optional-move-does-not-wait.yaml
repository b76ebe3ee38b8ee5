description: An optional move begins before its destination is ready.
caught-by: --cluster --scenario sites --seeds 30 --from 11
edits:
  - file: packages/scheduler/src/postpone.ts
    find: |
      eager.optionalMoves.length === 0
    replace: |
      true
