description: What a node was running when it was cut off is looked for as it is configured now, not as it was started.
caught-by: --script packages/simulator/test/clusters/cut-off-with-the-old-address.txt
edits:
  - file: packages/crm/src/controller/replica/manager-restart.ts
    find: |
      recallLeftRunning(state, name);
    replace: ''
