description: Ring recovery does not retransmit the first message that a member lacks.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ring/recovery-plan.ts
    find: |
      seq = low + 1
    replace: |
      seq = low + 2
