description: A response from before a restart ends the outage that the restart began.
caught-by: --cluster --scenario clients --seeds 60 --from 156
edits:
  - file: packages/crm/src/health/services.ts
    find: |
      awaitsResponse(view, id)
    replace: |
      false
