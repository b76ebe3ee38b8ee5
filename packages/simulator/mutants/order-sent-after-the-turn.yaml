description: An order is sent whenever the device responds, even during the peer's turn.
caught-by: --script packages/simulator/test/clusters/devices-return-before-links.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-reconciler.ts
    find: |
      switchesPower ? orderDeadlineMs(view, timing, operation.lateResponsesMs[device.id]) : null
    replace: |
      null
