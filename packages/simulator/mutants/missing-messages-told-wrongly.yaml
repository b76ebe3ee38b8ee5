description: Of several messages in a row that a member lacks it tells the first alone.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/ordering/message-store.ts
    find: |
      last: seq - 1
    replace: |
      last: first
