description: Exactly half of the nodes can form the primary partition.
caught-by: --script packages/simulator/test/clusters/one-of-two-returns.txt
edits:
  - file: packages/crm/src/replicated/agreement/primary-component.ts
    find: |
      2 * votesOf(nodes, names) > votesOf(nodes, all)
    replace: |
      2 * votesOf(nodes, names) >= votesOf(nodes, all)
