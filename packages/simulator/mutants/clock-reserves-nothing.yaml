description: A node that cannot write its disk cannot form a new ring.
caught-by: --script packages/simulator/test/clusters/restarts-with-an-unwritable-disk.txt
edits:
  - file: packages/membership/src/core/ring/sequence-reservation.ts
    find: |
      Math.min(upTo, Math.floor(epochMs))
    replace: |
      0
