description: A fence device that reported a running member as off is not trusted again when it reports correctly.
caught-by: --script packages/simulator/test/clusters/device-reports-running-host-as-off.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/device-checks.ts
    find: |
      if (device.misreportedNodes?.length) setReportedOff(device, id, device.misreportedNodes.filter(remains));
    replace: ''
