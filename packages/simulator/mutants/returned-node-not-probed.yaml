description: A node's resource history is kept when its manager restarts, so its resources are not probed again.
caught-by: --script packages/simulator/test/clusters/read-only-disk.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/transitions.ts
    find: |
      reprobeNode(state, name);
    replace: ''
