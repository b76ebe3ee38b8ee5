description: A node shuts down before its resources have stopped.
caught-by: --script packages/simulator/test/clusters/graceful-shutdown.txt
edits:
  - file: packages/crm/src/controller/planning/next-steps.ts
    find: |
      !waits.has(action.id)
    replace: |
      action.kind === 'shutdown' ||
        !waits.has(action.id)
