description: A host that was fenced with the action reboot stays off.
caught-by: --script packages/simulator/test/clusters/powered-on-into-partition.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-reconciler.ts
    find: |
      isPowerOnDue = view.state.settled
    replace: |
      isPowerOnDue = false
