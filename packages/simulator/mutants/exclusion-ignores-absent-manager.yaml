description: A serialized start does not wait for another one whose manager has exited.
caught-by: --cluster --scenario shapes --seeds 200 --from 67
edits:
  - file: packages/scheduler/src/ordering/keep-order.ts
    find: |
      if (!node?.pending) return [];
    replace: |
      if (!node || node.pending) return [];
