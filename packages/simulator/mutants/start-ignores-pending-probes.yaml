description: After a cleanup, a resource starts on a node whose separated resources are still being probed.
caught-by: --cluster --scenario sites --seeds 30 --from 14073
edits:
  - file: packages/crm/src/dc/planning/reprobe-waits.ts
    find: |
      begins && probed.length === 0
    replace: |
      begins
