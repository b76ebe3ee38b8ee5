description: A cluster bootstrap that failed on a disk write is not retried.
caught-by: --script packages/simulator/test/clusters/bootstrap-retried-after-disk-error.txt
edits:
  - file: packages/crm/src/member/bootstrapper.ts
    find: |
      commandId === this.#commandId
    replace: |
      commandId === ''
