description: A pending change counts as written on a joining member that cannot write to its disk.
caught-by: --script packages/simulator/test/clusters/joins-with-a-read-only-disk.txt
edits:
  - file: packages/crm/src/controller/manager-core.ts
    find: |
      this.#tellCaughtUp(caughtUpAt, trouble)
    replace: |
      this.#tellCaughtUp(caughtUpAt, null)
