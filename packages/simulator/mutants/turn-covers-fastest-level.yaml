description: A turn is only as long as the target's fastest fencing level needs.
caught-by: --script packages/simulator/test/clusters/nodes-reach-different-levels.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      right.ms - left.ms
    replace: |
      left.ms - right.ms
