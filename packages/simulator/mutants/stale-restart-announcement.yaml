description: A restart announcement also applies to later incarnations of the node.
caught-by: --script packages/simulator/test/clusters/restart-announced.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-reconciler.ts
    find: |
      restart.incarnation === findNode(state, target)?.incarnation
    replace: |
      findNode(state, target) !== undefined
