description: Messages after a lost message are delivered even if their sender is not in the transitional configuration.
caught-by: --seeds 150 --from 1
edits:
  - file: packages/membership/src/core/ordering/final-delivery.ts
    find: |
      !gap || transitional.includes(message.sender)
    replace: |
      gap || !gap
