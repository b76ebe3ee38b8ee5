description: An acknowledged but uncommitted change must be confirmed again by members that joined later.
caught-by: --script packages/simulator/test/clusters/acknowledged-change-survives-full-peer-disk.txt
edits:
  - file: packages/crm/src/replicated/enter-partition.ts
    find: |
      if (!agreement.live && agreement.partitionRole === 'primary') commitProposals(context);
    replace: ''
