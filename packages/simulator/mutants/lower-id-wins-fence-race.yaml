description: The node with the lower ID wins the two-node fence race, whichever node runs the service.
caught-by: --script packages/simulator/test/clusters/active-node-with-higher-id.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      tie.selfHeld === tie.peerHeld ? tie.selfId < tie.peerId : tie.selfHeld > tie.peerHeld
    replace: |
      tie.selfId < tie.peerId
