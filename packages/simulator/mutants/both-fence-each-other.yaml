description: When two nodes are partitioned, neither delays its fencing.
caught-by: --script packages/simulator/test/clusters/device-slower-than-another.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      !node || node.hasMissedDeadline || !isFencedOnlyForLoss(state, target)
    replace: |
      !node || node.hasMissedDeadline || isFencedOnlyForLoss(state, target)
