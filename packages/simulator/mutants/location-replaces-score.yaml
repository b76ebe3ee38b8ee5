description: A location of the promoted role makes up for a missing or negative promotion score.
caught-by: --cluster --scenario sites --seeds 30 --from 30
edits:
  - file: packages/scheduler/src/place/promoted-role.ts
    find: |
      isPromoted ? total : sumOf(scores)
    replace: |
      total
