description: The peers assume that every watchdog resets its host after one timeout.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/guard/guard-terms.ts
    find: |
      TIMEOUTS_PER_COUNTDOWN = 2
    replace: |
      TIMEOUTS_PER_COUNTDOWN = 1
