description: A node acknowledges changes although its peer's next manager may resume without them.
caught-by: --script packages/simulator/test/clusters/manager-exits-just-before-the-loss.txt
edits:
  - file: packages/crm/src/member/checkpoint/write-hold.ts
    find: |
      isReleased: !mayResume
    replace: |
      isReleased: true
