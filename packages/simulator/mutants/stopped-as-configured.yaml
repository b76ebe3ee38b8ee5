description: A resource is stopped with its current parameters instead of those it was started with.
caught-by: --script packages/simulator/test/clusters/changed-parameter.txt
edits:
  - file: packages/crm/src/dc/planning/dispatch.ts
    find: |
      start && (asStarted || KINDS_AS_STARTED.has(action.kind))
    replace: |
      asStarted || !configured
