description: In maintenance mode, a service on a lost node counts as up after its client probe has begun to fail.
caught-by: --cluster --scenario advice --seeds 1 --from 7243
edits:
  - file: packages/crm/src/health/services.ts
    find: |
      if (probe === null) return assessment;
    replace: |
      if (probe === null) return isNodeOnline(state, node) ? assessment : asServed(assessment, places);
