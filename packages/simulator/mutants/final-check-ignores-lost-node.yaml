description: The final safety check before a start assumes that a lost node runs no resources.
caught-by: --script packages/simulator/test/clusters/final-check-before-start.txt
edits:
  - file: packages/crm/src/replicated/rules/safety.ts
    find: |
      !configuration.fencing.enabled || cannotHaveBegun
    replace: |
      !configuration.fencing.enabled || isIdle || !isBusy
