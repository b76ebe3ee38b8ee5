description: The old history of a returning node restarts a resource that failed over without fencing.
caught-by: --script packages/simulator/test/clusters/requires-quorum.txt
edits:
  - file: packages/scheduler/src/state/place.ts
    find: |
      resource.ignoresLostNodes && node.pending
    replace: |
      resource.ignoresLostNodes && false
