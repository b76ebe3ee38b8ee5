description: The count of token rotations in which a member lacked messages is not reset when the member catches up.
caught-by: --seeds 100 --from 9
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      this.#stuckRotations = 0;
    replace: ''
