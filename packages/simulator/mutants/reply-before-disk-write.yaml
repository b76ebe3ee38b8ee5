description: A request is acknowledged before it is on any disk.
caught-by: --cluster --seeds 2 --from 5
edits:
  - file: packages/crm/src/member/submissions.ts
    find: |
      decision.answer === 'now'
    replace: |
      decision.answer === 'now' || 'acceptance' in answer
