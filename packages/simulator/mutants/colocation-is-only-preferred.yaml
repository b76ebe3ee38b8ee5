description: A mandatory colocation is planned as a weak preference.
caught-by: --cluster --scenario shapes --seeds 200 --from 15
edits:
  - file: packages/crm/src/replicated/model/constraint-models.ts
    find: |
      { primaryRole }), score,
    replace: |
      { primaryRole }), score: Math.sign(score),
