description: The DC swaps a version of the record that it has read after the change of the terms.
caught-by: --script packages/simulator/test/clusters/witness-win-during-change.txt
edits:
  - file: packages/crm/src/member/witness/together.ts
    find: |
      swap(member, location, reading,
    replace: |
      swap(member, location, (yield* read(member, location)) ?? reading,
