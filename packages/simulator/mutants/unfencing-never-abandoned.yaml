description: The cluster keeps waiting for the unfencing of a node that has died.
caught-by: --script packages/simulator/test/clusters/node-dies-during-unfencing.txt
edits:
  - file: packages/crm/src/replicated/machines/access-region.ts
    find: |
      UNFENCING_ABANDONED: '#unverified'
    replace: |
      UNFENCING_ABANDONED: '#granting'
