description: A host is powered off while a power status query for it is still pending.
caught-by: --script packages/simulator/test/clusters/no-power-off-during-status-query.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-reconciler.ts
    find: |
      askedMs + QUERY_WAIT_MAX_MS
    replace: |
      askedMs
