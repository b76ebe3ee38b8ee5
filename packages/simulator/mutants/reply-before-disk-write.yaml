description: A request is acknowledged before it is on any disk.
caught-by: --cluster --seeds 2 --from 5
edits:
  - file: packages/crm/src/controller/submissions.ts
    find: |
      if (answer === 'now') effects.replies.push({ commandId, acceptance });
    replace: |
      if (answer !== null) effects.replies.push({ commandId, acceptance });
