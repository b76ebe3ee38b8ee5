description: A node stays in wait-for-all after joining a ring with a member that has already satisfied it.
caught-by: --seeds 150 --from 18
edits:
  - file: packages/membership/src/core/ring/membership-core.ts
    find: |
      this.#synchronizations.some
    replace: |
      this.#synchronizations.every
