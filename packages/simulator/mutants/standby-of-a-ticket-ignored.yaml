description: The scheduler ignores that a ticket is in standby.
caught-by: --cluster --scenario tickets --seeds 1 --from 2
edits:
  - file: packages/crm/src/replicated/state/tickets.ts
    find: |
      standby: standby === 'true'
    replace: |
      standby: standby === 'yes'
