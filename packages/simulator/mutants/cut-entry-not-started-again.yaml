description: An entry that was cut when the ring changed goes on in the middle.
caught-by: --seeds 150 --from 1
edits:
  - file: packages/membership/src/core/ordering/submission-queue.ts
    find: |
      this.#first.clear();
      this.#offset = 0;
    replace: |
      this.#first.clear();
