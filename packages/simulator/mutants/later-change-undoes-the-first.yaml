description: A change proposed while another is being written is based on the state before both, and undoes the first.
caught-by: --script packages/simulator/test/clusters/two-changes-at-once.txt
edits:
  - file: packages/crm/src/replicated/apply/commands/changes.ts
    find: |
      state.proposals.at(-1) ?? state
    replace: |
      state
