description: A start is dispatched although the resource may be running on another node.
caught-by: --script packages/simulator/test/clusters/final-check-before-start.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      isExclusive(input, action, alongside)
    replace: |
      true
