description: After a recover, a replica that has booted alone counts as current because its own disk says so.
caught-by: --cluster --scenario databases --seeds 200 --from 1
edits:
  - file: packages/crm/src/replicated/apply/nodes/database-reports.ts
    find: |
      && couldOutlive(replica.node);
    replace: |
      && couldOutlive(replica.node) && isLive;
