description: The final safety check before a promotion is skipped.
caught-by: --script packages/simulator/test/clusters/final-check-before-promotion.txt
edits:
  - file: packages/crm/src/replicated/rules/safety.ts
    find: |
      elsewhere.length < maxNodesFor(configuration, activation)
    replace: |
      activation.kind === 'promote' || elsewhere.length < maxNodesFor(configuration, activation)
