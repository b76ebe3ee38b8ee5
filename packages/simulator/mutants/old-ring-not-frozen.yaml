description: A member accepts messages of its old ring after reporting its old-ring state in the commit token.
caught-by: --seeds 100 --from 9
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      if (this.#forming.formation) {
        this.#context.drop(from, 'frozen');
        return;
      }
    replace: ''
