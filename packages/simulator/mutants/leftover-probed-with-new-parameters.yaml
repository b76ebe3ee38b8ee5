description: >-
  Resources left running on a fabric-fenced node are probed with the current parameters, not those they were started
  with.
caught-by: --script packages/simulator/test/clusters/fabric-fenced-node-keeps-old-address.txt
edits:
  - file: packages/crm/src/replicated/apply/instances/node-events.ts
    find: |
      maySurvive ?
    replace: |
      false ?
