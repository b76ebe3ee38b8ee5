description: A node shuts down although it may run resources that the plan does not stop.
caught-by: --script packages/simulator/test/clusters/probe-not-launched.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      hasStoppedAll(input, node, unconfirmed)
    replace: |
      true
