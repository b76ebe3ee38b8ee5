description: A fence device's duration is estimated from its first runs instead of its most recent ones.
caught-by: --script packages/simulator/test/clusters/devices-grow-slower.txt
edits:
  - file: packages/crm/src/controller/replica/fencing.ts
    find: |
      [...device.offDurationsMs, step.agentMs].slice(-OFF_DURATIONS_MAX)
    replace: |
      [...device.offDurationsMs, step.agentMs].slice(0, OFF_DURATIONS_MAX)
