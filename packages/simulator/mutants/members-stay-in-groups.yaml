description: Clients on nodes that left the ring stay in their groups.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/groups/groups.ts
    find: |
      !stay.includes(member.node)
    replace: |
      stay.length === 0 && member.node > 0
