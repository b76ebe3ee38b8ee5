description: A device that has called a member off is not believed when it tells the truth again.
caught-by: --script packages/simulator/test/clusters/off-of-a-host-that-runs.txt
edits:
  - file: packages/crm/src/controller/replica/device-checks.ts
    find: |
      if (device.callsOff?.length) noteCallsOff(device, id, device.callsOff.filter(isLeft));
    replace: ''
