description: The wait for a restarting manager does not grow with a slow timing.
caught-by: --script packages/simulator/test/clusters/slow-timing-extends-wait-for-manager.txt
edits:
  - file: packages/crm/src/dc/fencing/absence-watch.ts
    find: |
      const RING_FORMATIONS = 2
    replace: |
      const RING_FORMATIONS = 0
