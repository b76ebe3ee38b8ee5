description: A DRBD replica waits for an operator although its writes were given up.
caught-by: --matrix recoveries --cell given-up/bmc/joins/discard
edits:
  - file: packages/crm/src/replicated/apply/nodes/returning-writers.ts
    find: |
      !isGivenUp(each)
    replace: |
      true
