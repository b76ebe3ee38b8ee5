description: A resource that was removed from the configuration but still runs is forgotten when all managers restart.
caught-by: --script packages/simulator/test/clusters/removed-resource-and-manager-restart.txt
edits:
  - file: packages/crm/src/replicated/model/instance-model.ts
    find: |
      primitive === undefined && startedWith !== null
    replace: |
      primitive === undefined && history.length > 0
