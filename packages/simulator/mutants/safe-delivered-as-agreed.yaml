description: A safe message is delivered as soon as it is ordered, like an agreed message.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ordering/ring-instance.ts
    find: |
      message === undefined || (message.safe && message.seq > this.safeUpTo)
    replace: |
      message === undefined
