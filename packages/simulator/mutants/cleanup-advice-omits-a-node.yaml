description: The advice for a resource that has failed on several nodes asks for a repair on only one.
caught-by: --cluster --scenario advice --seeds 20 --from 3054
edits:
  - file: packages/crm/src/status/verdict/outage-problems.ts
    find: |
      failedOn(resource)
    replace: |
      failedOn(resource).slice(0, 1)
