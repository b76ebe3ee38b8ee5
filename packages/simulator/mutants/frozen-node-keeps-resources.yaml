description: A node with an inconsistent state does not stop its resources when it loses quorum.
caught-by: --script packages/simulator/test/clusters/inconsistent-node-loses-quorum.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      !quorate || partitionRole === 'non-primary' ||
    replace: |
      (!quorate && partitionRole === 'contender') ||
