description: The node with fewer services tries first.
caught-by: --script packages/simulator/test/clusters/witness-links-cut.txt
edits:
  - file: packages/crm/src/controller/witness/alone.ts
    find: |
      DELAY_MS.holder : DELAY_MS.standby
    replace: |
      DELAY_MS.standby : DELAY_MS.holder
