description: A failed stop requires fencing even if no other node could take over.
caught-by: --script packages/simulator/test/clusters/stop-fails-on-both.txt
edits:
  - file: packages/crm/src/controller/planning/spared-nodes.ts
    find: |
      !isWorthFencing(view, name)
    replace: |
      false
