description: The DC does not repair a deleted record.
caught-by: --script packages/simulator/test/clusters/witness-damaged-record.txt
edits:
  - file: packages/crm/src/member/witness/together.ts
    find: |
      repair.isNeeded ||
    replace: ''
