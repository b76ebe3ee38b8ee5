description: The DC does not write the record after a meeting if it already names both nodes.
caught-by: --script packages/simulator/test/clusters/witness-late-swap.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/arbitration.ts
    find: |
      { reports: {}, recorded: [] }
    replace: |
      { reports: {} }
