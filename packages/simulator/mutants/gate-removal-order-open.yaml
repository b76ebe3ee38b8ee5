description: The members of a removed group are all stopped at once.
caught-by: --script packages/simulator/test/clusters/removed-group-stops-in-order.txt
edits:
  - file: packages/crm/src/dc/cycle.ts
    find: |
      inOrderOfRemoval(state, configuration, model, actions)
    replace: |
      actions
