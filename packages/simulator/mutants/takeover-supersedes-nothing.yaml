description: The records of a node from before a takeover without fencing count as a second copy when it returns.
caught-by: --cluster --scenario unfenced --seeds 100 --from 2
edits:
  - file: packages/crm/src/replicated/apply/instances/takeovers.ts
    find: |
      isOnline(node) || !node?.uncertain
    replace: |
      true
