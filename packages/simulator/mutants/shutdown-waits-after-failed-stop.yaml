description: A shutdown waits forever for a resource whose stop has failed.
caught-by: --matrix procedures --cell shut-down-active/bmc/stop-web/peer-and-bmc-die
edits:
  - file: packages/crm/src/member/shutdown.ts
    find: |
      if (this.#mayWait(this.#unstoppable().length > 0 ? 'own-stops' : 'release')) return;
    replace: |
      if (this.#unstoppable().length > 0 || this.#mayWait('release')) return;
