description: A founding that a disk could not take is not tried again.
caught-by: --script packages/simulator/test/clusters/founded-once-the-disks-work.txt
edits:
  - file: packages/crm/src/controller/founding.ts
    find: |
      commandId === this.#commandId
    replace: |
      commandId === ''
