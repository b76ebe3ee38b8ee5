description: A supervised program that requires quorum keeps running without it.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/supervision/supervision-core.ts
    find: |
      !quorate && supervised.phase === 'checked'
    replace: |
      !quorate && supervised.phase === 'silent'
