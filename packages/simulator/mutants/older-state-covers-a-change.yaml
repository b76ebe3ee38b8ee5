description: A member that has written its state counts as having written changes that were proposed afterwards.
caught-by: --script packages/simulator/test/clusters/joins-with-a-slow-disk.txt
edits:
  - file: packages/crm/src/controller/replica/changes.ts
    find: |
      proposal.revision <= revision && !proposal.durableOn.includes(node)
    replace: |
      !proposal.durableOn.includes(node)
