description: Between a witness and fencing, a node fences its peer without a win.
caught-by: --script packages/simulator/test/clusters/witness-both-terms.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      witness !== null && !isSame([castingVote], members)
    replace: |
      false
