description: A node that was fenced, returned as a new incarnation and was lost again is not fenced a second time.
caught-by: --script packages/simulator/test/clusters/back-and-lost-before-the-device-answers.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      known?.isOnRecord === true && !operation
    replace: |
      false
