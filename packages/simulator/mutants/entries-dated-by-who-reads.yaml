description: An entry of the journal has the time of whoever hears the message, and not of who sent it.
caught-by: --cluster --seeds 2 --from 1
edits:
  - file: packages/crm/src/controller/manager-core.ts
    find: |
      epochMs: input.sentEpochMs
    replace: |
      epochMs: input.epochMs
