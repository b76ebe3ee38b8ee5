description: An event log entry gets the timestamp of each recipient instead of the sender's.
caught-by: --cluster --seeds 2 --from 1
edits:
  - file: packages/crm/src/manager-core.ts
    find: |
      ...input.sent
    replace: |
      ...input.sent, epochMs: input.epochMs
