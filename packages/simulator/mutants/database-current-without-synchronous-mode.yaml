description: A replica becomes current while its primary still commits alone.
caught-by: --cluster --scenario databases --seeds 100 --from 1
edits:
  - file: packages/crm/src/member/databases/primary-steps.ts
    find: |
      if (replica.isCurrent && !facts.isSynchronous) return 'alone';
    replace: |
      if (!replica.isCurrent && replica.isStreaming && this.isReleased) return 'current';
