description: A recovered node does not overwrite the record.
caught-by: --script packages/simulator/test/clusters/witness-recovered-peer.txt
edits:
  - file: packages/crm/src/member/witness/witness-handler.ts
    find: |
      keepRecord(member),
    replace: ''
