description: A resource that only supports a service is named in alerts.
caught-by: --cluster --scenario clients --seeds 30
edits:
  - file: packages/crm/src/dc/alerts/incident-reconciler.ts
    find: |
      isSupporting(view.configuration, subject)
    replace: |
      false
