description: A stop that did not reach its agent counts as a failed stop.
caught-by: --script packages/simulator/test/clusters/stop-not-launched.txt
edits:
  - file: packages/crm/src/replicated/apply/instances/results.ts
    find: |
      if (isLaunchFailure(instance, operation.kind, status) && operation.kind !== 'notify')
    replace: |
      if (false)
