description: >-
  When two states merge, the one with more messages wins instead of the one from the latest primary partition.
caught-by: --script packages/simulator/test/clusters/partitioned-node-has-older-state.txt
edits:
  - file: packages/crm/src/replicated/agreement/primary-component.ts
    find: |
      compareComponents(right.component, left.component) ||
    replace: ''
