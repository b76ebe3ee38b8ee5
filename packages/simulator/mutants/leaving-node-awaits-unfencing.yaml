description: The probes of a node that is shutting down wait for an unfencing that never comes.
caught-by: --cluster --seeds 1 --from 33205
edits:
  - file: packages/scheduler/src/sequence/nodes.ts
    find: |
      isInService(node) && !node.isShuttingDown &&
    replace: |
      isInService(node) &&
