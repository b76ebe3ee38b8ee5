description: Multicast is not used again after a failure.
caught-by: --transport multicast --seeds 60 --from 76
edits:
  - file: packages/membership/src/core/links/multicast-path.ts
    find: |
      this.#confirmations += 1;
    replace: ''
