description: A change that is proposed while another is being written starts from the state before both, and undoes the first.
caught-by: --script packages/simulator/test/clusters/two-changes-at-once.txt
edits:
  - file: packages/crm/src/controller/replica/changes.ts
    find: |
      state.proposals.at(-1) ?? state
    replace: |
      state
