description: A node swaps a record that names only its peer.
caught-by: --script packages/simulator/test/clusters/witness-links-cut.txt
edits:
  - file: packages/crm/src/member/witness/alone.ts
    find: |
      reading?.members.includes(self.name)
    replace: |
      reading
