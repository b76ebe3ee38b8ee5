description: The last primary is promoted although its files were replaced.
caught-by: --cluster --scenario databases --seeds 100 --from 1
edits:
  - file: packages/crm/src/replicated/rules/database-copies.ts
    find: |
      if (report && report.data !== record.primary.data) return 'replaced';
    replace: |
      if (report && report.data === null) return 'replaced';
  - file: packages/crm/src/member/databases/pair-view.ts
    find: |
      promotable: { data: primary.data }
    replace: |
      promotable: {}
