description: A restarted ring process opens its watchdog without permission to feed it.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/guard/watchdog-core.ts
    find: |
      if (reason !== null)
    replace: |
      if (reason !== null && this.#timeoutMs !== null)
