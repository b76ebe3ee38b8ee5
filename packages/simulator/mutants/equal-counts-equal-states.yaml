description: >-
  Members that applied the same number of messages count as in sync, even if they did so in different partitions.
caught-by: --script packages/simulator/test/clusters/diverged-states-with-equal-revision.txt
edits:
  - file: packages/crm/src/replicated/agreement/primary-component.ts
    find: |
      summary.cameFrom === source.cameFrom
    replace: |
      summary.cameFrom !== null
