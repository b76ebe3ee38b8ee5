description: A preview empties the event log of the manager's own state.
caught-by: --matrix procedures --cell cleanup/bmc/alone/none
edits:
  - file: packages/crm/src/member/dry-run.ts
    find: |
      return { ...condition, state: { ...state, journal: [] }, partitionRole, members, sender, ...clock };
    replace: |
      return { ...condition, state: Object.assign(state, { journal: [] }), partitionRole, members, sender, ...clock };
