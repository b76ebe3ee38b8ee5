description: The peers do not wait for a node that has announced its restart.
caught-by: --cluster --scenario procedures --seeds 5 --from 4
edits:
  - file: packages/crm/src/replicated/apply/commands/requests.ts
    find: |
      incarnation: node.incarnation, withinMs
    replace: |
      incarnation: node.incarnation, withinMs: 0
