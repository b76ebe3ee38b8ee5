description: A node whose ring is back is fenced before a plan has canceled the operation.
caught-by: --script packages/simulator/test/clusters/restart-announced.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-reconciler.ts
    find: |
      if (awaitsPlan || mayCross)
    replace: |
      if (mayCross)
