description: An acknowledged failure also covers the next failure of the resource.
caught-by: --script packages/simulator/test/clusters/verdict-follows-the-world.txt
edits:
  - file: packages/crm/src/status/verdict/resource-problems.ts
    find: |
      [id, failCount, last.at]
    replace: |
      []
