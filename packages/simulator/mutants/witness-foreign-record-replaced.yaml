description: The record of another cluster is overwritten.
caught-by: --script packages/simulator/test/clusters/witness-damaged-record.txt
edits:
  - file: packages/crm/src/member/witness/member.ts
    find: |
      reading.isForeign ? null : reading
    replace: |
      reading
