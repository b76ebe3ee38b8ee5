description: When two nodes are partitioned, neither delays its fencing.
caught-by: --script packages/simulator/test/clusters/device-slower-than-another.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      causeSeq: node.conditionSeq,
        contested: true,
    replace: |
      causeSeq: node.conditionSeq,
        contested: false,
