description: A turn allows for a power timeout of 20 s, whatever the agent's metadata says.
caught-by: --script packages/simulator/test/clusters/agent-with-long-power-timeout.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      Math.max(assumedLimitMs(device), timeIn(times, device.id).limitMs)
    replace: |
      Math.min(assumedLimitMs(device), timeIn(times, device.id).limitMs || Infinity)
