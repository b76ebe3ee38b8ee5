description: A fence device stays trusted after it reports a running member as off.
caught-by: --script packages/simulator/test/clusters/device-reports-running-host-as-off.txt
edits:
  - file: packages/crm/src/controller/replica/device-checks.ts
    find: |
      check.word !== 'runs' || sender !== target
    replace: |
      check.word !== 'runs' || sender === target
