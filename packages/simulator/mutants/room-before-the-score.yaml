description: A service makes room for another whose replica is about to get a score on a free node.
caught-by: --cluster --scenario sites --seeds 30 --from 111
edits:
  - file: packages/scheduler/src/postpone.ts
    find: |
      unrest.get(resource) ?? []
    replace: |
      []
