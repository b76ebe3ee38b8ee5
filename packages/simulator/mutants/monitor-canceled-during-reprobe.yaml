description: A monitor is canceled for a promotion that is planned only because the promoted instance is unknown.
caught-by: --script packages/simulator/test/clusters/replica-of-unprobed-primary-keeps-its-monitor.txt
edits:
  - file: packages/crm/src/dc/planning/reprobe-waits.ts
    find: |
      'migrateTo', 'cancel'
    replace: |
      'migrateTo'
