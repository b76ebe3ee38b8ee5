description: The DC names both nodes in the record before the new terms take effect.
caught-by: --script packages/simulator/test/clusters/witness-record-follows-terms.txt
edits:
  - file: packages/crm/src/member/witness/together.ts
    find: |
      yield pause(timeoutMs, isInEffect);
    replace: |
      yield pause(100); if (id) return true;
