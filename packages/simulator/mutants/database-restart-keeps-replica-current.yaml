description: A replica stays current although it has lost what it had received.
caught-by: --cluster --scenario databases --seeds 200 --from 1
edits:
  - file: packages/crm/src/member/databases/own-report.ts
    find: |
      run: replica?.run ?? null,
    replace: |
      run: replica ? '' : null,
  - file: packages/crm/src/member/databases/pair-view.ts
    find: |
      { data: replica.data, run }
    replace: |
      { data: replica.data }
