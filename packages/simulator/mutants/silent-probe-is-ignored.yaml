description: A service whose resources run counts as up, although no node gets a response from it.
caught-by: --cluster --scenario clients --seeds 30 --from 64
edits:
  - file: packages/crm/src/health/client-probes.ts
    find: |
      isAnswered ? partly : 'unanswered'
    replace: |
      'partly-answered'
