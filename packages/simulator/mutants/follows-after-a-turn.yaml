description: What was to follow a success follows it, whatever has been decided since.
caught-by: --script packages/simulator/test/clusters/in-standby-between-two-starts.txt
edits:
  - file: packages/crm/src/controller/state/follow-ups.ts
    find: |
      state.followUps = [];
    replace: ''
