description: A timer ends the write hold, although the peer's ring has received nothing.
caught-by: --script packages/simulator/test/clusters/frozen-while-peer-has-no-manager.txt
edits:
  - file: packages/crm/src/member/checkpoint/write-hold.ts
    find: |
      if (id !== CONFIRMATION_TIMER) return false;
    replace: |
      if (id !== CONTACT_TIMER) return false;
