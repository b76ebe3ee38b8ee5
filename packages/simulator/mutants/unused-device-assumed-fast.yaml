description: A device that has never been used is assumed to be as fast as its checks.
caught-by: --script packages/simulator/test/clusters/first-use-of-slow-device.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      offDurationsMs.length === 0 &&
    replace: |
      offDurationsMs.length < 0 &&
