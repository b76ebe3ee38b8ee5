description: The fence race ranks the nodes by what they run now, although one of them is giving up its services.
caught-by: --script packages/simulator/test/clusters/active-node-departs-in-a-partition.txt
edits:
  - file: packages/crm/src/dc/fencing/ranking.ts
    find: |
      if (nodes.length !== 2) return successors;
    replace: |
      if (nodes.length > 0) return successors;
