description: A node keeps feeding its watchdog after losing quorum.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/guard/watchdog-core.ts
    find: |
      if (!facts.quorate)
    replace: |
      if (!facts.quorate) return null;
      if (false)
