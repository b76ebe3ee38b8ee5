description: Of two nodes that lose each other the one with the lower id stays, whoever serves.
caught-by: --script packages/simulator/test/clusters/holder-with-the-higher-id.txt
edits:
  - file: packages/crm/src/controller/fencing/delay.ts
    find: |
      tie.selfHeld === tie.peerHeld ? tie.selfId < tie.peerId : tie.selfHeld > tie.peerHeld
    replace: |
      tie.selfId < tie.peerId
