description: A blocked instance is probed again and then recovered when another instance is about to be promoted.
caught-by: --cluster --scenario tickets --seeds 1 --from 47
edits:
  - file: packages/crm/src/controller/planning/safety.ts
    find: |
      if (own.some(({ blocked }) => blocked)) return false;
    replace: ''
