description: A node exits before its peer has the casting vote.
caught-by: --script packages/simulator/test/clusters/witness-handover.txt
edits:
  - file: packages/crm/src/member/witness/witness-handler.ts
    find: |
      if (!this.#watchdog.isDisarmed) return false;
    replace: |
      return this.#watchdog.isDisarmed;
