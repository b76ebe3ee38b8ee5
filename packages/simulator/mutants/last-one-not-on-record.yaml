description: The record of who may decide names those of the time before.
caught-by: --script packages/simulator/test/clusters/sole-last-one-returns.txt
edits:
  - file: packages/crm/src/controller/sync/primary-component.ts
    find: |
      [...next.members]
    replace: |
      [...latest.members]
