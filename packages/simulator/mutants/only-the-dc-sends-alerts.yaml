description: No other member sends the alerts that the DC cannot deliver.
caught-by: --cluster --scenario clients --seeds 30 --from 12
edits:
  - file: packages/crm/src/member/alerts/alert-turns.ts
    find: |
      turn.upToSeq = turn.awaited.lastSeq
    replace: |
      turn.upToSeq = 0
