description: A resource that was removed from the configuration but still runs is forgotten when all managers restart.
caught-by: --script packages/simulator/test/clusters/removed-resource-and-manager-restart.txt
edits:
  - file: packages/crm/src/replicated/rules/removal.ts
    find: |
      waiting.has(id) || isLeftOver(id)
    replace: |
      byPrimitive(state.instances, id).some((each) => each.history.length > 0 && mayRun(each))
