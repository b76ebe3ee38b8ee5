description: Who enters a ring with a member that need not wait for all waits on.
caught-by: --seeds 150 --from 1
edits:
  - file: packages/membership/src/core/ring/membership-core.ts
    find: |
      this.#synchronisations.some
    replace: |
      this.#synchronisations.every
