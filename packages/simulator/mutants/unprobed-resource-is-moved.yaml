description: A resource is stopped for a move although a missing probe prevents its start.
caught-by: --script packages/simulator/test/clusters/unprobed-resource-is-not-moved.txt
edits:
  - file: packages/crm/src/replicated/model/constraint-models.ts
    find: |
      placed.clone ? [] : unreachableTargets(state, configuration, instance)
    replace: |
      []
