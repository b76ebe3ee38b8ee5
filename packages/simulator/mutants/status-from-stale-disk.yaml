description: A lone node reports the resource states from its disk as current.
caught-by: --script packages/simulator/test/clusters/no-status-from-stale-disk.txt
edits:
  - file: packages/crm/src/status/resource-status.ts
    find: |
      !isCurrent || !isNodeOnline(state, name)
    replace: |
      !state.nodes.some((node) => node.name === name)
  - file: packages/crm/src/status/resource-status.ts
    find: |
      if (!isCurrent) return 'unknown';
    replace: ''
