description: A node uses the witness although its peer has the casting vote.
caught-by: --script packages/simulator/test/clusters/witness-casting-vote.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      && (castingVote ?? node) === node
    replace: ''
