description: The final safety check before a start is skipped.
caught-by: --script packages/simulator/test/clusters/final-check-before-start.txt
edits:
  - file: packages/crm/src/replicated/rules/safety.ts
    find: |
      elsewhere.length < maxNodesFor(configuration, activation)
    replace: |
      activation.kind === 'start' || elsewhere.length < maxNodesFor(configuration, activation)
