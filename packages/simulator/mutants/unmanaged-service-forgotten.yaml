description: Resources that a node left running at its graceful shutdown are forgotten.
caught-by: --script packages/simulator/test/clusters/left-with-an-unmanaged-service.txt
edits:
  - file: packages/crm/src/controller/replica/presence.ts
    find: |
      state.history.filter((entry) => entry.node !== node.name || mayRun(entry.operations));
    replace: |
      state.history.filter((entry) => entry.node !== node.name);
      state.starts = state.starts.filter((start) => start.node !== node.name);
