description: A failure from which the resource has recovered is given as the cause of the next outage.
caught-by: --script packages/simulator/test/clusters/verdict-follows-the-world.txt
edits:
  - file: packages/crm/src/health/services.ts
    find: |
      last?.kind === 'failure' ? failure : undefined
    replace: |
      failure
