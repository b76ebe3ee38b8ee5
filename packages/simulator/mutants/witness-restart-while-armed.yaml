description: A restart is accepted while the watchdog is armed.
caught-by: --script packages/simulator/test/clusters/witness-announced-restart.txt
edits:
  - file: packages/crm/src/member/witness/witness-handler.ts
    find: |
      if (index < 0) return;
    replace: |
      return;
