description: A change that failed on a disk write remains part of the change proposed on top of it.
caught-by: --script packages/simulator/test/clusters/two-changes-and-one-is-refused.txt
edits:
  - file: packages/crm/src/replicated/apply/commands/changes.ts
    find: |
      proposals.indexOf(proposal)
    replace: |
      proposals.indexOf(proposal), 1
