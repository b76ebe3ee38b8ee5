description: A rebooted node continues by the casting vote on its disk.
caught-by: --script packages/simulator/test/clusters/witness-recovered-peer.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      && state.arbitration?.voteConfirmedIn === self.boot
    replace: ''
