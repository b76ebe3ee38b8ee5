description: A start does not wait for the fencing of a node that may run the same resource.
caught-by: --script packages/simulator/test/clusters/final-check-before-start.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      restartsInPlace(state, configuration, action)
    replace: |
      action.kind === 'start'
  - file: packages/crm/src/dc/gates.ts
    find: |
      isExclusive(input, action, alongside)
    replace: |
      action !== null
