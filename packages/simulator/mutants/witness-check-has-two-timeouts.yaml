description: A check gives its read and its swap a timeout each.
caught-by: --script packages/simulator/test/clusters/witness-too-slow.txt
edits:
  - file: packages/crm/src/member/witness/member.ts
    find: |
      nowMs + timeoutMs
    replace: |
      nowMs + 2 * timeoutMs
