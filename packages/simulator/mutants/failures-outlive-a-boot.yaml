description: A node that was started again still has the failures of its former start.
caught-by: --script packages/simulator/test/clusters/failures-end-with-the-boot.txt
edits:
  - file: packages/crm/src/controller/replica/manager-restart.ts
    find: |
      forgetFailuresOf(state, { node: node.name });
    replace: ''
