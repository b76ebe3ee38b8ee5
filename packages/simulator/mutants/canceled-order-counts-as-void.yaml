description: A canceled order is assumed not to have reached the device.
caught-by: --script packages/simulator/test/clusters/order-outlives-its-cancellation.txt
edits:
  - file: packages/crm/src/replicated/state/fencing-operation.ts
    find: |
      operation?.phase === 'running' || operation?.unsettled?.action === 'off'
    replace: |
      operation?.phase === 'running'
