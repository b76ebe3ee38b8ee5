description: The advised cleanup promotes a replica that has missed writes.
caught-by: --cluster --scenario advice --seeds 14 --from 16
edits:
  - file: packages/crm/src/replicated/rules/stale-replicas.ts
    find: |
      if (orphaned.length === 0 || configuration.observing) return [];
    replace: |
      if (orphaned.length >= 0) return [];
