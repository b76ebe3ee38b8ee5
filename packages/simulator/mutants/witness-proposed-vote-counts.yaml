description: A node uses a casting vote that is only proposed.
caught-by: --script packages/simulator/test/clusters/witness-proposal-on-one-disk.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      .every(({ castingVote }) => castingVote === node)
    replace: |
      .some(({ castingVote }) => castingVote === node)
