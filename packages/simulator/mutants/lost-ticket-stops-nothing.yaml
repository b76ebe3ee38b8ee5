description: A resource keeps running when its ticket is revoked.
caught-by: --cluster --scenario tickets --seeds 1 --from 5
edits:
  - file: packages/scheduler/src/constraints/ticket.ts
    find: |
      loseTicket(cluster, resource, need)
    replace: |
      return
