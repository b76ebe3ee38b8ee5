description: A member takes messages of its old ring after it has told what it holds of it.
caught-by: --seeds 100 --from 9
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      if (this.#forming.formation) {
        this.#context.drop(from, 'frozen');
        return;
      }
    replace: ''
