description: The same members in the same ring get the same epoch, even if another manager joined and left in between.
caught-by: --script packages/simulator/test/clusters/manager-joins-and-exits-during-stall.txt
edits:
  - file: packages/crm/src/replicated/replica.ts
    find: |
      `${ringText(ring)}/${change}/${members.map(memberText).join(',')}`
    replace: |
      `${ringText(ring)}/${members.map(memberText).join(',')}`
