description: A restored cluster gets a new identity at the witness.
caught-by: --script packages/simulator/test/clusters/restored-cluster-takes-over-the-record.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/arbitration.ts
    find: |
      witnessIdentity ??
    replace: |
      undefined ??
