description: A restarted manager resumes although its peer has had time to continue alone.
caught-by: --script packages/simulator/test/clusters/peer-continued-while-manager-was-down.txt
edits:
  - file: packages/crm/src/member/checkpoint/checkpoint.ts
    find: |
      heardMs >= since.atMs + RESUMPTION_WINDOW_MS
    replace: |
      heardMs >= since.atMs + 100 * RESUMPTION_WINDOW_MS
