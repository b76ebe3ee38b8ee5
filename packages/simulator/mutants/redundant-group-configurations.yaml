description: Groups receive configurations that change nothing.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/groups/groups.ts
    find: |
      this.#unsettled.clear();
    replace: ''
