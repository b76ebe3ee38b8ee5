description: A device is believed that calls a member off.
caught-by: --script packages/simulator/test/clusters/off-of-a-host-that-runs.txt
edits:
  - file: packages/crm/src/controller/replica/device-checks.ts
    find: |
      check.word !== 'runs' || sender !== target
    replace: |
      check.word !== 'runs' || sender === target
