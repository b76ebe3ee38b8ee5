description: The fencing machine settles an order with an unknown outcome while the device can still execute it.
caught-by: --script packages/simulator/test/clusters/order-outlives-its-cancellation.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-machine.ts
    find: |
      after: { settling:
    replace: |
      after: { 1:
