description: The first failure of a resource sends no alert, as if it were that of a retry.
caught-by: --cluster --scenario alerts --seeds 20
edits:
  - file: packages/crm/src/replicated/apply/instances/results.ts
    find: |
      const mark = retryMark(state, ended);
    replace: |
      const mark = { isRetry: true };
