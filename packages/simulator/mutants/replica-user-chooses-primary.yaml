description: A dependent of the unpromoted role moves the primary.
caught-by: --cluster --scenario sites --seeds 30 --from 5
edits:
  - file: packages/scheduler/src/place/affected.ts
    find: |
      !unheard.has(placeable)
    replace: |
      true
