description: A procedure with a pending request continues in the next epoch.
caught-by: --script packages/simulator/test/clusters/witness-late-reply.txt
edits:
  - file: packages/crm/src/member/witness/procedure.ts
    find: |
      this.#steps = steps;
    replace: |
      if (typeof this.#pending === 'number') return; this.#steps = steps;
