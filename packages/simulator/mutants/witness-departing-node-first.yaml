description: A node that is giving up its services tries first at the witness.
caught-by: --script packages/simulator/test/clusters/witness-active-node-departs.txt
edits:
  - file: packages/crm/src/member/witness/alone.ts
    find: |
      return CONTEST_DELAY_MS.givingUp;
    replace: |
      return 0;
