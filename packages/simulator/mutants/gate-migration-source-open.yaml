description: A migrated resource is stopped on its target before the stop on its source has ended.
caught-by: --script packages/simulator/test/clusters/second-move-during-live-migration.txt
edits:
  - file: packages/crm/src/controller/planning/gates.ts
    find: |
      sourcesFirst(state, actions)
    replace: |
      actions
