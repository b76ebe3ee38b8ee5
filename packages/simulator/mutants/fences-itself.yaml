description: A node with a failed stop runs the fence agent against itself.
caught-by: --matrix failures --cell group-last/stop/always/default/3-nodes-dc-1
edits:
  - file: packages/crm/src/dc/fencing/targets.ts
    find: |
      [self, ...state.nodes.filter(isOnline)].map(({ name }) => name).filter((name) => name !== target)
    replace: |
      [self, ...state.nodes.filter(isOnline)].map(({ name }) => name)
