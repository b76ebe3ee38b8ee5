description: A fence device stays trusted after it reports a running member as off.
caught-by: --script packages/simulator/test/clusters/device-reports-running-host-as-off.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/device-checks.ts
    find: |
      if (check.powerStatus !== 'runs') return;
    replace: |
      if (check.powerStatus.length > 0) return;
