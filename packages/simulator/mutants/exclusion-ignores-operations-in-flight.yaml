description: A serialized start does not wait for another one that is in flight.
caught-by: --cluster --scenario shapes --seeds 200 --from 54
edits:
  - file: packages/scheduler/src/ordering/keep-order.ts
    find: |
      actions.filter((action) => action.inFlight)
    replace: |
      []
