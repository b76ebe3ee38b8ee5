description: A program that fails again and again is not waited for twice as long each time.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/supervision/supervised.ts
    find: |
      2 ** (earlier - 1)
    replace: |
      earlier
