description: A host that fails after each boot is powered on again each time.
caught-by: --script packages/simulator/test/clusters/powered-on-once.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/power-on.ts
    find: |
      node.probation !== undefined && !isTest
    replace: |
      false
