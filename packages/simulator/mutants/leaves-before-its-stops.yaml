description: A node shuts down before its resources have stopped.
caught-by: --matrix interruptions --cell group/start/shutdown-1/2-nodes-dc-1
edits:
  - file: packages/crm/src/dc/planning/next-steps.ts
    find: |
      !waits.has(action.id)
    replace: |
      action.kind === 'shutdown' ||
        !waits.has(action.id)
