description: A follow-up begins in a transitional configuration, after the node has missed the message that voided it.
caught-by: --systematic --scenario replanned-restart-2 --from 22
edits:
  - file: packages/crm/src/controller/replica/replica.ts
    find: |
      this.inSync && !this.#isTransitional
    replace: |
      this.inSync
