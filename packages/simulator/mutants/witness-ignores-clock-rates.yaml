description: The winner assumes that all clocks run at the same rate.
caught-by: --script packages/simulator/test/clusters/witness-slow-demotion.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      RATE_MARGIN = 1.1
    replace: |
      RATE_MARGIN = 1
