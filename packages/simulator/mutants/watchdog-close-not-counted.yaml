description: The peers wait for a stalled write, but not for the feed when the device is closed.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/guard/guard-terms.ts
    find: |
      LATE_FEEDS_MAX = 2
    replace: |
      LATE_FEEDS_MAX = 1
