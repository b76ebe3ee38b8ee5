description: A move stays in effect after it completes, so the resource can never return to its original node.
caught-by: --script packages/simulator/test/clusters/failback-after-move.txt
edits:
  - file: packages/crm/src/replicated/apply/instances/dispatches.ts
    find: |
      state.transition = noTransition();
    replace: |
      state.transition = { ...noTransition(), moves: state.transition.moves };
