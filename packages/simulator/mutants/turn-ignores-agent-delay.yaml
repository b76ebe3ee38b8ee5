description: A turn does not allow for the time that the fence agent waits before it sends its order.
caught-by: --script packages/simulator/test/clusters/agent-with-long-delay.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      timeIn(times, id).delayMs
    replace: |
      0 * timeIn(times, id).delayMs
