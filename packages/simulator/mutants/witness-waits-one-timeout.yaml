description: The winner assumes that a watchdog resets its host after one timeout.
caught-by: --script packages/simulator/test/clusters/witness-slow-demotion.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      TIMEOUTS_PER_COUNTDOWN = 2
    replace: |
      TIMEOUTS_PER_COUNTDOWN = 1
