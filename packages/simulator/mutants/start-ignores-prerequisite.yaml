description: A start is planned although its prerequisite will not be up.
caught-by: --cluster --scenario shapes --seeds 200 --from 16
edits:
  - file: packages/scheduler/src/ordering/keep-order.ts
    find: |
      const rules = [blockDependents, takeDependentsDown,
    replace: |
      const rules = [takeDependentsDown,
