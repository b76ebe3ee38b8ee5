description: A dependent keeps running although no instance of its prerequisite stays up.
caught-by: --cluster --scenario shapes --seeds 200 --from 36
edits:
  - file: packages/scheduler/src/sequence/slot-plans.ts
    find: |
      if (isInterrupted(prerequisite)) return lack(node) ?? interruptionOf(dependency, prerequisite);
    replace: |
      if (isInterrupted(prerequisite)) return lack(node);
