description: A node counts as powered off although it has responded since the power status query.
caught-by: --script packages/simulator/test/clusters/device-says-off-but-kernel-answers.txt
edits:
  - file: packages/crm/src/dc/fencing/power-status-handler.ts
    find: |
      aliveMsAgo !== null && nowMs - aliveMsAgo < asked.askedMs
    replace: |
      aliveMsAgo !== null
