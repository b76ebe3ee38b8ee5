description: A node is off that was so once, though it has shown since that it lives.
caught-by: --script packages/simulator/test/clusters/off-and-heard-since.txt
edits:
  - file: packages/crm/src/controller/fencing/power-duty.ts
    find: |
      aliveMsAgo !== null && nowMs - aliveMsAgo < asked.askedMs
    replace: |
      aliveMsAgo !== null
