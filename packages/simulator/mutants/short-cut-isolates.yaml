description: Of two nodes that lose each other the holder isolates the other one at once.
caught-by: --script packages/simulator/test/clusters/short-cuts-cost-nobody.txt
edits:
  - file: packages/crm/src/controller/fencing/delay.ts
    find: |
      Math.max(0, Math.round(patienceMs - silentMs))
    replace: |
      Math.min(0, Math.round(patienceMs - silentMs))
