description: In a two-node partition, the active node fences its peer without waiting for the grace period.
caught-by: --script packages/simulator/test/clusters/short-partitions-cause-no-fencing.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      defaults.fencingGracePeriodMs ?? defaultMs
    replace: |
      0
