description: A working service moves for a separated resource of lower priority.
caught-by: --cluster --scenario sites --seeds 30 --from 50
edits:
  - file: packages/scheduler/src/place/criteria.ts
    find: |
      unheard.size === 0
    replace: |
      true
