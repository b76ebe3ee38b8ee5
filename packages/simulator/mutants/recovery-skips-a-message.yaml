description: Recovery does not owe the first message that someone lacks.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/recovery-plan.ts
    find: |
      seq = low + 1
    replace: |
      seq = low + 2
