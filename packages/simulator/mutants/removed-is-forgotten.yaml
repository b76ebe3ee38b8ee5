description: What is taken out of the configuration before its managers end is known to nobody afterwards.
caught-by: --script packages/simulator/test/clusters/taken-out-and-all-managers-end.txt
edits:
  - file: packages/crm/src/controller/planning/cluster-model.ts
    find: |
      [...state.history, ...removedWithoutRecord(state, configuration)]
    replace: |
      [...state.history]
