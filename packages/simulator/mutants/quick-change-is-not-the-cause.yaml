description: A silence after a quick restart does not name the change that caused the restart.
caught-by: --cluster --scenario clients --seeds 60 --from 58
edits:
  - file: packages/crm/src/health/services.ts
    find: |
      requestBeforeSilence(view, id, sinceMs)
    replace: |
      null
