description: The result of an isolation counts for a node that has come back in another start meanwhile.
caught-by: --script packages/simulator/test/clusters/back-before-the-device-answers.txt
edits:
  - file: packages/crm/src/controller/replica/fencing.ts
    find: |
      node.incarnation === step.incarnation
    replace: |
      node.name !== ''
