description: What booth says of a ticket is answered before any disk has it.
caught-by: --cluster --scenario tickets --seeds 1 --from 9
edits:
  - file: packages/crm/src/controller/replica/attributes.ts
    find: |
      ({ scope }) => scope === 'ticket'
    replace: |
      ({ scope }) => scope === 'cluster'
