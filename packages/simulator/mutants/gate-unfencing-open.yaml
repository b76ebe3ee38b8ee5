description: A start is dispatched to a node that is not unfenced yet.
caught-by: --script packages/simulator/test/clusters/no-start-before-unfencing.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      !awaitsAccess(state, configuration, action)
    replace: |
      true
