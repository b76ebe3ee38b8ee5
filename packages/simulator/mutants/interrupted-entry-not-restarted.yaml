description: A message interrupted by a ring change continues from the middle instead of restarting.
caught-by: --seeds 150 --from 1
edits:
  - file: packages/membership/src/core/ordering/submission-queue.ts
    find: |
      this.#first.clear();
      this.#offset = 0;
    replace: |
      this.#first.clear();
