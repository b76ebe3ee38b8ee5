description: An action begins that is planned only because a running instance is being probed again.
caught-by: --script packages/simulator/test/clusters/replica-of-unprobed-primary-keeps-its-monitor.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      awaitsReprobe(state, model, plan, schedule)
    replace: |
      () => false
