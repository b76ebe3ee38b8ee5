description: The grace period does not start again when quorum returns.
caught-by: --script packages/simulator/test/clusters/third-node-returns-after-quorum.txt
edits:
  - file: packages/crm/src/member/ring-watch.ts
    find: |
      nowMs - this.#majoritySinceMs
    replace: |
      Number.POSITIVE_INFINITY
