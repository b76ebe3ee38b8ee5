description: Rotations in which a member lacks something count on after it was made good.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      this.#stuckRotations = 0;
    replace: ''
