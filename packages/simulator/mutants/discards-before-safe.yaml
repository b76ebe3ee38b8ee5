description: Messages are discarded as soon as they are delivered, before all members have them.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/ordering/ring-instance.ts
    find: |
      Math.min(this.safeUpTo, this.deliveredUpTo)
    replace: |
      this.deliveredUpTo
