description: A preview empties the event log of the manager's own state.
caught-by: --matrix procedures --cell cleanup/bmc/alone/none
edits:
  - file: packages/crm/src/member/dry-run.ts
    find: |
      ...withLatestEvents(context.state, 0)
    replace: |
      ...Object.assign(context.state, withLatestEvents(context.state, 0))
