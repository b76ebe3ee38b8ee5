description: Two services that lack the same resource each make their own attempts.
caught-by: --cluster --scenario sites --seeds 1 --from 11226
edits:
  - file: packages/crm/src/dc/planning/retries.ts
    find: |
      tried.has(name)
    replace: |
      false
