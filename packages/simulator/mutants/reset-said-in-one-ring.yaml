description: That a lost node was reset is not said again in the next ring.
caught-by: --seeds 150 --from 2
edits:
  - file: packages/membership/src/core/guard/self-fencing.ts
    find: |
      ringName !== this.#ring
    replace: |
      this.#ring === ''
