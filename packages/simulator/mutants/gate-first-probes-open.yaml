description: The first starts do not wait for the probes of other resources.
caught-by: --script packages/simulator/test/clusters/first-starts-wait-for-all-probes.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      awaitsFirstProbes(state, plan)
    replace: |
      false
