description: A preview empties the event log of the manager's own state.
caught-by: --matrix procedures --cell cleanup/bmc/alone/none
edits:
  - file: packages/crm/src/member/dry-run.ts
    find: |
      return { ...condition, state: withLatestEvents(state, 0), partitionRole, members, sender, ...clock };
    replace: |
      return { ...condition, state: Object.assign(state, withLatestEvents(state, 0)), partitionRole, members, sender, ...clock };
