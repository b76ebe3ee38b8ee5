description: The same members in the same ring are in the same epoch, whoever has come and gone meanwhile.
caught-by: --script packages/simulator/test/clusters/comes-and-goes-while-managers-stand-still.txt
edits:
  - file: packages/crm/src/controller/sync/epoch.ts
    find: |
      `${ringText(ring)}/${change}/${members.map(memberText).join(',')}`
    replace: |
      `${ringText(ring)}/${members.map(memberText).join(',')}`
