description: A node is fenced for a failed stop although its only peer is in standby.
caught-by: --script packages/simulator/test/clusters/stop-fails-with-peer-in-standby.txt
edits:
  - file: packages/crm/src/scheduling/spared-nodes.ts
    find: |
      if (successors.length === 0 ||
    replace: |
      if (successors.length === 0) return others.length > 0; if (
