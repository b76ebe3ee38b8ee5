description: A node that is not quorate any more feeds its watchdog.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/guard/watchdog-core.ts
    find: |
      if (!facts.quorate)
    replace: |
      if (!facts.quorate) return null;
      if (false)
