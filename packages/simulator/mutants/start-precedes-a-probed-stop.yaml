description: After a cleanup, a resource starts before a separated resource, which is still being probed, has made room.
caught-by: --cluster --scenario sites --seeds 30 --from 21211
edits:
  - file: packages/crm/src/dc/planning/reprobe-waits.ts
    find: |
      return !unhindered.includes(same);
    replace: |
      return false;
