description: A missing or corrupt record lets a node win.
caught-by: --script packages/simulator/test/clusters/witness-damaged-record.txt
edits:
  - file: packages/crm/src/member/witness/record.ts
    find: |
      if (!record) return { ...unusable,
    replace: |
      if (!record) return { ...unusable, members: ['node-2'],
