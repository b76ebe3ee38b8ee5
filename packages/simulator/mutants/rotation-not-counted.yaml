description: What the others have sent in a rotation of the token is not counted.
caught-by: --seeds 60 --from 8
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      Math.max(framesPerRotationMax - others, 1)
    replace: |
      framesPerRotationMax
