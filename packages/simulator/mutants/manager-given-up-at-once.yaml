description: A node is isolated although its manager has been away for a few seconds only.
caught-by: --script packages/simulator/test/clusters/removed-while-its-manager-is-away.txt
edits:
  - file: packages/crm/src/controller/planning/absence-watch.ts
    find: |
      'manager-gone': 45_000
    replace: |
      'manager-gone': 4_500
