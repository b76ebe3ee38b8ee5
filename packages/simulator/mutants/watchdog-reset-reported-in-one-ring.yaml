description: A member does not report again in the next ring that its wait for a watchdog reset is over.
caught-by: --seeds 150 --from 2
edits:
  - file: packages/membership/src/core/guard/self-fencing.ts
    find: |
      ringName !== this.#ring
    replace: |
      this.#ring === ''
