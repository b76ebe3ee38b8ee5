description: A node disarms its watchdog as soon as terms without its promise are proposed.
caught-by: --script packages/simulator/test/clusters/witness-announced-restart.txt
edits:
  - file: packages/crm/src/replicated/state/witness-terms.ts
    find: |
      watchdogs[node] ?? [])[0]
    replace: |
      [watchdogs[node]]).at(-1)
