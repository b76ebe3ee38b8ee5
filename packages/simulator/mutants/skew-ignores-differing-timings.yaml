description: The fencing delay does not allow for a peer with a longer suspicion timeout.
caught-by: --script packages/simulator/test/clusters/partition-while-timings-differ.txt
edits:
  - file: packages/config/src/model/ring-timing.ts
    find: |
      Math.max(...timeouts) - Math.min(...timeouts)
    replace: |
      0
