description: A probe that did not reach its agent counts as "not running".
caught-by: --script packages/simulator/test/clusters/probe-not-launched.txt
edits:
  - file: packages/crm/src/replicated/apply/instances/launch-failures.ts
    find: |
      if (operation) revertOperation(instance, operation);
    replace: |
      if (operation) revertOperation(instance, operation);
      if (kind === 'probe') sendEvent(instance, 'FOUND_STOPPED');
