description: A node with a failed stop runs the fence agent against itself.
caught-by: --script packages/simulator/test/clusters/stop-fails-on-dc.txt
edits:
  - file: packages/crm/src/controller/fencing/targets.ts
    find: |
      [self, ...state.nodes.filter(isOnline)].map(({ name }) => name).filter((name) => name !== target)
    replace: |
      [self, ...state.nodes.filter(isOnline)].map(({ name }) => name)
