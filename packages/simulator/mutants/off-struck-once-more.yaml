description: A host that its device is asked about is switched off meanwhile.
caught-by: --script packages/simulator/test/clusters/off-needs-no-off.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      askedMs + ANSWER_AWAITED_MS - view.nowMs
    replace: |
      0 * ANSWER_AWAITED_MS
