description: A pending change counts as written on a joining member that cannot write to its disk.
caught-by: --script packages/simulator/test/clusters/joins-with-a-read-only-disk.txt
edits:
  - file: packages/crm/src/member/member-reports.ts
    find: |
      this.#reportCaughtUp(caughtUpAt, diskError, effects)
    replace: |
      this.#reportCaughtUp(caughtUpAt, null, effects)
