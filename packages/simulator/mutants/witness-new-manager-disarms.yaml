description: A manager that has only the state on its disk counts its node as idle.
caught-by: --script packages/simulator/test/clusters/witness-manager-restarts-alone.txt
edits:
  - file: packages/crm/src/member/witness/watchdog.ts
    find: |
      !isNodeOnline(state, self.name)) return false;
    replace: |
      !isNodeOnline(state, self.name)) return true;
