description: A serialized start does not wait for another one that is in flight.
caught-by: --cluster --scenario shapes --seeds 200 --from 54
edits:
  - file: packages/scheduler/src/sequence/order-relations.ts
    find: |
      [...thens.filter(hasBegun), ...unfinished(context, then)]
    replace: |
      unfinished(context, then)
