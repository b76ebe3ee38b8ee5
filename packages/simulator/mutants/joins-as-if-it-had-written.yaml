description: What is being written counts as written by a member that joins and cannot write.
caught-by: --script packages/simulator/test/clusters/joins-with-a-read-only-disk.txt
edits:
  - file: packages/crm/src/controller/manager-core.ts
    find: |
      this.#tellCaughtUp(caughtUpAt, trouble)
    replace: |
      this.#tellCaughtUp(caughtUpAt, null)
