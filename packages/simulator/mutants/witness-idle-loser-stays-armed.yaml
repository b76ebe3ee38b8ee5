description: A node that runs nothing keeps its watchdog armed without its peer.
caught-by: --script packages/simulator/test/clusters/witness-links-cut.txt
edits:
  - file: packages/crm/src/member/witness/watchdog.ts
    find: |
      this.#promise === null || this.#isIdle()
    replace: |
      this.#promise === null
