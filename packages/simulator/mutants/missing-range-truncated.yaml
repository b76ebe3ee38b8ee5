description: A member that lacks several consecutive messages reports only the first as missing.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/ordering/message-store.ts
    find: |
      last: seq - 1
    replace: |
      last: first
