description: A state that breaks an invariant is acted on instead of reported.
caught-by: --script packages/simulator/test/clusters/inconsistent-node-loses-quorum.txt
edits:
  - file: packages/crm/src/replicated/integrity.ts
    find: |
      if (violation !== null) this.raise(violation);
    replace: |
      void violation;
