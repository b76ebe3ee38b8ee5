description: What was acknowledged and is not in force yet is put to members that were not there.
caught-by: --script packages/simulator/test/clusters/acknowledged-then-met-by-a-full-disk.txt
edits:
  - file: packages/crm/src/controller/replica/enter-component.ts
    find: |
      if (!agreement.live) commitProposals(context);
    replace: ''
