description: A repeated report of an old probe confirms multicast.
caught-by: --transport multicast --seeds 40 --from 1
edits:
  - file: packages/membership/src/core/links/multicast-path.ts
    find: |
      report.round > this.#confirmedRound
    replace: |
      report.round >= this.#confirmedRound
