description: A rebooted node continues by the casting vote on its disk.
caught-by: --script packages/simulator/test/clusters/witness-recovered-peer.txt
edits:
  - file: packages/crm/src/member/witness/alone.ts
    find: |
      && !hasRebooted(member)
    replace: ''
