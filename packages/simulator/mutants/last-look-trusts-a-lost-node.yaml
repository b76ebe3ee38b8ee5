description: To the last look before a start, nothing runs on a node that is lost.
caught-by: --script packages/simulator/test/clusters/the-last-look.txt
edits:
  - file: packages/crm/src/controller/planning/safety.ts
    find: |
      !configuration.fencing.enabled || cannotHaveBegun
    replace: |
      !configuration.fencing.enabled || isIdle || !isBusy
