description: >-
  A move goes on holding after it has arrived: the resource never runs again where it was.
caught-by: --script packages/simulator/test/clusters/move-has-ended.txt
edits:
  - file: packages/crm/src/controller/replica/operations.ts
    find: |
      state.moves = [];
    replace: ''
