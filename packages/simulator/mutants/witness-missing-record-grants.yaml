description: A missing or corrupt record lets any node win.
caught-by: --script packages/simulator/test/clusters/witness-damaged-record.txt
edits:
  - file: packages/crm/src/controller/witness/record.ts
    find: |
      if (!record) return { ...unusable,
    replace: |
      if (!record) return { ...unusable, members: state.nodes.map(({ name }) => name),
