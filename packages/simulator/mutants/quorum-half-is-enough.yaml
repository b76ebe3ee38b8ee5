description: Exactly half of the votes is enough for quorum.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/quorum/quorum.ts
    find: |
      Math.floor(expectedVotes / 2) + 1
    replace: |
      Math.ceil(expectedVotes / 2)
