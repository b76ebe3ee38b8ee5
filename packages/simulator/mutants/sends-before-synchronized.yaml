description: Client messages are sent before the members of a ring have exchanged their group memberships.
caught-by: --seeds 100 --from 8
edits:
  - file: packages/membership/src/core/ordering/submission-queue.ts
    find: |
      this.#open = false
    replace: |
      this.#open = true
