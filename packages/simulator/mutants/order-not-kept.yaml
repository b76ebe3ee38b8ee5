description: Each plan assumes that the operations of earlier plans have ended.
caught-by: --cluster --scenario shapes --seeds 200 --from 30
edits:
  - file: packages/scheduler/src/sequence/slot-plan.ts
    find: |
      union(ofKind(inFlight, ...ROLE_CHANGES), changes)
    replace: |
      changes
