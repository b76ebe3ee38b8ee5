description: The winner does not get the casting vote.
caught-by: --script packages/simulator/test/clusters/witness-recovered-peer.txt
edits:
  - file: packages/crm/src/controller/replica/arbitration.ts
    find: |
      castingVote: survivor,
    replace: ''
