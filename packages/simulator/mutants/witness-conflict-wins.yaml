description: A swap that meets another version counts as a win.
caught-by: --script packages/simulator/test/clusters/witness-swaps-race.txt
edits:
  - file: packages/crm/src/member/witness/member.ts
    find: |
      || answer.kind !== 'done'
    replace: ''
