description: An attempt uses the first fencing level although only the second one answers.
caught-by: --script packages/simulator/test/clusters/host-dies-with-its-bmc.txt
edits:
  - file: packages/crm/src/dc/fencing/level-choice.ts
    find: |
      if (!preferred)
    replace: |
      if (levels.length > 0 || !preferred)
