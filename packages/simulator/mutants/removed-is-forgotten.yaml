description: A resource that was removed from the configuration but still runs is forgotten when all managers restart.
caught-by: --script packages/simulator/test/clusters/removed-resource-and-manager-restart.txt
edits:
  - file: packages/crm/src/controller/planning/cluster-model.ts
    find: |
      [...state.history, ...removedWithoutRecord(state, configuration)]
    replace: |
      [...state.history]
