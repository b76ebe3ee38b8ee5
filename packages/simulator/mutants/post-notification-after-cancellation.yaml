description: An announced operation that is canceled still gets its post-notification.
caught-by: --cluster --scenario shapes --seeds 200 --from 17
edits:
  - file: packages/crm/src/dc/planning/notifications.ts
    find: |
      carryOut(known, operation, actions) : null
    replace: |
      carryOut(known, operation, actions) : { notice: { ...known, round: { ...round, phase: 'after' } }, toSend: notifyAll(part, 'post', operation, known.lists), begun: [] }
