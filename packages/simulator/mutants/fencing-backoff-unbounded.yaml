description: The backoff between fencing attempts doubles without limit.
caught-by: --script packages/simulator/test/clusters/device-broken-for-minutes.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-machine.ts
    find: |
      Math.min(BACK_OFF_MAX_MS, BACK_OFF_FIRST_MS * 2 ** Math.max(0, Math.min(attempt, 16) - 1))
    replace: |
      BACK_OFF_FIRST_MS * 2 ** Math.max(0, attempt - 1)
