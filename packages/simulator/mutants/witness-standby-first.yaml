description: The node with fewer services tries first.
caught-by: --script packages/simulator/test/clusters/witness-links-cut.txt
edits:
  - file: packages/crm/src/member/witness/alone.ts
    find: |
      CONTEST_DELAY_MS.holder : CONTEST_DELAY_MS.standby
    replace: |
      CONTEST_DELAY_MS.standby : CONTEST_DELAY_MS.holder
