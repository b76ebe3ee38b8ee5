description: Flow control ignores the frames that other members sent in the same token rotation.
caught-by: --seeds 60 --from 8
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      Math.max(framesPerRotationMax - others, 1)
    replace: |
      framesPerRotationMax
