description: A retry moves the running prerequisites to the other node.
caught-by: --script packages/simulator/test/clusters/retry-stays-with-the-volume.txt
edits:
  - file: packages/crm/src/dc/planning/retry-trials.ts
    find: |
      if (!risksData && !INTERRUPTIONS.includes(kind)) return false;
    replace: |
      if (!risksData) return false;
