description: The record of the primary partition lists the previous members instead of the new ones.
caught-by: --script packages/simulator/test/clusters/last-survivor-returns-alone.txt
edits:
  - file: packages/crm/src/replicated/agreement/primary-component.ts
    find: |
      [...next.members]
    replace: |
      [...latest.members]
