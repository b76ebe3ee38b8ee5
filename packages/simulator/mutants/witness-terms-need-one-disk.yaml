description: New terms take effect when one node has stored them.
caught-by: --script packages/simulator/test/clusters/witness-proposal-on-one-disk.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/arbitration.ts
    find: |
      storedOn.length < 2
    replace: |
      storedOn.length < 1
