description: A repeated report of an old probe confirms multicast.
caught-by: --transport multicast --seeds 60 --from 76
edits:
  - file: packages/membership/src/core/links/multicast-path.ts
    find: |
      report.round > this.#confirmedRound
    replace: |
      report.round >= this.#confirmedRound
