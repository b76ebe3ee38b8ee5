description: Each plan assumes that the operations of earlier plans have ended.
caught-by: --cluster --scenario shapes --seeds 200 --from 30
edits:
  - file: packages/scheduler/src/run.ts
    find: |
      keepOrder(cluster);
    replace: ''
