description: A service that is certainly down is reported as running.
caught-by: --script packages/simulator/test/clusters/verdict-follows-the-world.txt
edits:
  - file: packages/crm/src/status/verdict/verdict.ts
    find: |
      health.isUncertain ? 'unknown' : 'down'
    replace: |
      health.isUncertain ? 'unknown' : 'healthy'
