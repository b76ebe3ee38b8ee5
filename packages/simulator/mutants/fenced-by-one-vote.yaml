description: A lost node counts as reset by its watchdog as soon as one member has finished waiting.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/guard/guard-ledger.ts
    find: |
      this.#members.every
    replace: |
      this.#members.some
