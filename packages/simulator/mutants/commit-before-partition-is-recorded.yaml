description: A change is committed on the strength of writes from the previous primary partition.
caught-by: --script packages/simulator/test/clusters/change-written-before-a-partition.txt
edits:
  - file: packages/crm/src/replicated/apply/commands/changes.ts
    find: |
      if (!present.every((name) => state.primary.recordedOn.includes(name))) return;
    replace: ''
