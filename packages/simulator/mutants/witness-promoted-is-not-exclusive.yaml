description: A node disarms its watchdog while it has a promoted instance.
caught-by: --script packages/simulator/test/clusters/witness-slow-demotion.txt
edits:
  - file: packages/config/src/model/exclusive-role.ts
    find: |
      promoted > 0 ? 'promoted' : null
    replace: |
      null
