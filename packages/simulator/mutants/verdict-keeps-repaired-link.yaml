description: A link that has recovered is still reported as down.
caught-by: --cluster --scenario verdicts --seeds 20 --from 1
edits:
  - file: packages/crm/src/replicated/reporting/link-outages.ts
    find: |
      entry.kind === 'link-up'
    replace: |
      false
