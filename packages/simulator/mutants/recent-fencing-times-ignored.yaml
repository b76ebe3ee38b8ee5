description: A fence device's duration is estimated from its first runs instead of its most recent ones.
caught-by: --script packages/simulator/test/clusters/devices-grow-slower.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/fencing.ts
    find: |
      [...device.offDurationsMs, step.offMs].slice(-OFF_DURATIONS_MAX)
    replace: |
      [...device.offDurationsMs, step.offMs].slice(0, OFF_DURATIONS_MAX)
