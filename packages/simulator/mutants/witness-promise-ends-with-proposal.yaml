description: A node disarms its watchdog as soon as terms without its promise are proposed.
caught-by: --script packages/simulator/test/clusters/witness-announced-restart.txt
edits:
  - file: packages/crm/src/controller/witness/terms.ts
    find: |
      possibleTerms(state).flatMap(({ watchdogs })
    replace: |
      possibleTerms(state).slice(-1).flatMap(({ watchdogs })
