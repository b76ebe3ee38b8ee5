description: A retry moves the running prerequisites to the other node.
caught-by: --script packages/simulator/test/clusters/retry-stays-with-the-volume.txt
edits:
  - file: packages/crm/src/dc/planning/retry-trials.ts
    find: |
      return added.some(({ kind }) => INTERRUPTIONS.includes(kind)) ? 'interruption' : null;
    replace: |
      return null;
  # The scheduler would also keep them in place.
  - file: packages/scheduler/src/place/retries.ts
    find: |
      attempts.length > 0 ||
    replace: |
      false &&
