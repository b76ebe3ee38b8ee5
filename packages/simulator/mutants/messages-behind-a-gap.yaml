description: Messages behind a missing one are delivered whoever sent them.
caught-by: --seeds 150 --from 1
edits:
  - file: packages/membership/src/core/ordering/final-delivery.ts
    find: |
      !gap || transitional.includes(message.sender)
    replace: |
      gap || !gap
