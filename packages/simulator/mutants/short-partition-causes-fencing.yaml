description: In a two-node partition, the active node fences its peer without waiting for the grace period.
caught-by: --script packages/simulator/test/clusters/short-partitions-cause-no-fencing.txt
edits:
  - file: packages/crm/src/controller/fencing/delay.ts
    find: |
      Math.max(0, Math.round(gracePeriodMs - silentMs))
    replace: |
      Math.min(0, Math.round(gracePeriodMs - silentMs))
