description: The winner does not get the casting vote.
caught-by: --script packages/simulator/test/clusters/witness-recovered-peer.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/arbitration.ts
    find: |
      castingVote: survivor,
    replace: ''
