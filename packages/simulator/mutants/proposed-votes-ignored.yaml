description: A partition becomes primary without a majority of the votes of a proposed configuration.
caught-by: --script packages/simulator/test/clusters/votes-change-at-a-partition.txt
edits:
  - file: packages/crm/src/replicated/agreement/primary-component.ts
    find: |
      source.proposedNodes.every
    replace: |
      [].every
