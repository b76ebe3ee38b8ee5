description: A record that is older than the state lets a node win.
caught-by: --script packages/simulator/test/clusters/witness-damaged-record.txt
edits:
  - file: packages/crm/src/member/witness/record.ts
    find: |
      record.generation < known
    replace: |
      false
