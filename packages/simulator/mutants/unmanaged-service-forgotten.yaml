description: Resources that a node left running at its graceful shutdown are forgotten.
caught-by: --script packages/simulator/test/clusters/left-with-an-unmanaged-service.txt
edits:
  - file: packages/crm/src/replicated/apply/instances/node-events.ts
    find: |
      if (!mayRun(instance)) endOnFailPolicies(instance);
    replace: |
      sendEvent(instance, 'NODE_FENCED');
