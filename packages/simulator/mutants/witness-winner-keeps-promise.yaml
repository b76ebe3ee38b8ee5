description: The winner keeps its watchdog promise.
caught-by: --script packages/simulator/test/clusters/witness-links-cut.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/arbitration.ts
    find: |
      castingVote: survivor, watchdogs }
    replace: |
      castingVote: survivor }
