description: After a power loss, a majority trusts the record on its disks that a node is fenced or has left.
caught-by: --script packages/simulator/test/clusters/majority-overridden-by-recover.txt
edits:
  - file: packages/crm/src/replicated/enter-partition.ts
    find: |
      if (!source.twoNode && recoveries === 0) invalidateDepartures(state, source.unobservedPeers);
    replace: ''
