description: A dependent keeps running although no instance of its prerequisite stays up.
caught-by: --cluster --scenario shapes --seeds 200 --from 36
edits:
  - file: packages/scheduler/src/ordering/keep-order.ts
    find: |
      isRepeated(dependent, node) || isInterrupted(seenFrom(dependency, prospect, node)),
    replace: |
      isRepeated(dependent, node),
