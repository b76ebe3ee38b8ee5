description: The winner assumes that the peer never feeds its watchdog after its last heartbeat.
caught-by: --script packages/simulator/test/clusters/witness-slow-demotion.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      lastFeedWithinMs +
    replace: ''
