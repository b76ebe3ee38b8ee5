description: A ticket change from booth is acknowledged before it is on any disk.
caught-by: --cluster --scenario tickets --seeds 1 --from 9
edits:
  - file: packages/crm/src/replicated/apply/instances/attributes.ts
    find: |
      ({ scope }) => scope === 'ticket'
    replace: |
      ({ scope }) => scope === 'cluster'
