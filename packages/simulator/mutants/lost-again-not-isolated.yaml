description: A node that was isolated, came back and was lost again in another start is not isolated a second time.
caught-by: --script packages/simulator/test/clusters/back-and-lost-before-the-device-answers.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      known?.isOnRecord === true && !operation
    replace: |
      false
