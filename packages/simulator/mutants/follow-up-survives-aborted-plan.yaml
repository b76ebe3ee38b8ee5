description: The pending actions of a plan still run after the plan has been aborted.
caught-by: --script packages/simulator/test/clusters/standby-between-two-starts.txt
edits:
  - file: packages/crm/src/controller/state/follow-ups.ts
    find: |
      state.transition.followUps = [];
    replace: ''
