description: The promise to be back soon holds for later starts of the node too.
caught-by: --script packages/simulator/test/clusters/restart-announced.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      restart.incarnation === findNode(state, target)?.incarnation
    replace: |
      findNode(state, target) !== undefined
