description: Members that have heard as many messages count as equal, also where they heard them apart.
caught-by: --script packages/simulator/test/clusters/as-much-heard-apart.txt
edits:
  - file: packages/crm/src/controller/sync/primary-component.ts
    find: |
      summary.cameFrom === source.cameFrom
    replace: |
      summary.cameFrom !== null
