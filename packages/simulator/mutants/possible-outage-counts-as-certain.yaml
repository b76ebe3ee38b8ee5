description: The history reports a certain outage, although one of two nodes got responses from the service.
caught-by: --cluster --scenario clients --seeds 30 --from 3
edits:
  - file: packages/crm/src/history/incident-view.ts
    find: |
      certain: outages.some(({ isCertain }) => isCertain)
    replace: |
      certain: true
