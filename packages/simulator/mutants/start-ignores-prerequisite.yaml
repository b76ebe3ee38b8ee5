description: A start is planned although its prerequisite will not be up.
caught-by: --cluster --scenario shapes --seeds 200 --from 16
edits:
  - file: packages/scheduler/src/sequence/slot-plans.ts
    find: |
      const blocks = lacking ? [block(then, lacking)] : [];
    replace: |
      const blocks: Demand[] = [];
