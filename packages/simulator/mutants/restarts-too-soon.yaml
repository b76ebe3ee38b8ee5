description: The restart backoff of a repeatedly failing program grows linearly instead of doubling.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/supervision/supervised.ts
    find: |
      2 ** (earlier - 1)
    replace: |
      earlier
