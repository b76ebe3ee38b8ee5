description: A switchover of Redis promotes a replica that lacks the last writes of the demoted primary.
caught-by: --cluster --scenario databases --seeds 100 --from 42
edits:
  - file: packages/crm/src/member/databases/own-report.ts
    find: |
      isAhead: replica?.isAhead ?? false,
    replace: |
      isAhead: false,
