description: The cluster keeps waiting for a fencing result from a member that has died.
caught-by: --script packages/simulator/test/clusters/fencing-node-dies.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/transitions.ts
    find: |
      abandonFencingBy(state, node.name);
    replace: ''
