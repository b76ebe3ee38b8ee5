description: A node is fenced after its manager has been down for only a few seconds.
caught-by: --script packages/simulator/test/clusters/node-removed-while-manager-is-down.txt
edits:
  - file: packages/crm/src/dc/fencing/absence-watch.ts
    find: |
      'manager-gone': 45_000
    replace: |
      'manager-gone': 4_500
