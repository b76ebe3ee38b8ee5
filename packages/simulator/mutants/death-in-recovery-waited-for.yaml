description: The death of a member during recovery is not acted on until the token is lost.
caught-by: --seeds 100 --from 6
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      formation.members.includes
    replace: |
      formation.phase === 'commit' && formation.members.includes
