description: A node disarms its watchdog while it has a promoted instance.
caught-by: --script packages/simulator/test/clusters/witness-slow-demotion.txt
edits:
  - file: packages/crm/src/health/exclusive.ts
    find: |
      promoted > 0 ? 'promoted' : null
    replace: |
      null
