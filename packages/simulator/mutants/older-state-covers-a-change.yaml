description: A member's state write also counts for changes that were proposed after that state.
caught-by: --script packages/simulator/test/clusters/joins-with-a-slow-disk.txt
edits:
  - file: packages/crm/src/replicated/apply/commands/changes.ts
    find: |
      proposal.revision <= revision && !proposal.durableOn.includes(node)
    replace: |
      !proposal.durableOn.includes(node)
