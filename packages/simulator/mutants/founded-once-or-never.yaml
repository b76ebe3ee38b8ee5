description: A cluster bootstrap that failed on a disk write is not retried.
caught-by: --script packages/simulator/test/clusters/founded-once-the-disks-work.txt
edits:
  - file: packages/crm/src/controller/founding.ts
    find: |
      commandId === this.#commandId
    replace: |
      commandId === ''
