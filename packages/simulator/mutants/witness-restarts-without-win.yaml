description: A node with a watchdog promise restarts a resource before it has won.
caught-by: --script packages/simulator/test/clusters/witness-nobody-wins.txt
edits:
  - file: packages/crm/src/replicated/rules/authority.ts
    find: |
      partitionRole !== 'primary' && promiseOf(state, intent.node)
    replace: |
      false
