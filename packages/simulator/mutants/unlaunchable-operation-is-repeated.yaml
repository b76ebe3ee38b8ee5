description: An instance keeps getting operations although its agent cannot be launched.
caught-by: --script packages/simulator/test/clusters/stop-not-launched.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      actions.filter((action) => !isWithheld(state, action))
    replace: actions
