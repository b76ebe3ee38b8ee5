description: Multicast is not used again after a failure.
caught-by: --transport multicast --seeds 40 --from 1
edits:
  - file: packages/membership/src/core/links/multicast-path.ts
    find: |
      this.#confirmations += 1;
    replace: ''
