description: The winner relies on a promise although the peer has not reported that watchdog armed.
caught-by: --script packages/simulator/test/clusters/witness-watchdog-missing.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      state.arbitration?.reports[node]?.watchdog ?? null
    replace: |
      promiseOf(state, node)
