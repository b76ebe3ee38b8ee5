description: A change does not wait for the disk of a member that is catching up.
caught-by: --script packages/simulator/test/clusters/joins-while-its-disk-hangs.txt
edits:
  - file: packages/crm/src/replicated/apply/commands/changes.ts
    find: |
      state.nodes.filter(isMember)
    replace: |
      state.nodes.filter(({ condition }) => condition === 'online' || condition === 'leaving')
