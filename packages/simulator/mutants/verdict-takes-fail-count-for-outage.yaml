description: A service that has recovered is reported as down until its failure is cleared.
caught-by: --script packages/simulator/test/clusters/verdict-follows-the-world.txt
edits:
  - file: packages/crm/src/health/services.ts
    find: |
      (failure === null || failure.ignored) &&
    replace: |
      failure === null && listFailures(state).length === 0 &&
