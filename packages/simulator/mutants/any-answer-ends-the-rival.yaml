description: The last of two nodes goes on after a boot whatever the device of its peer says.
caught-by: --script packages/simulator/test/clusters/last-one-was-overruled.txt
edits:
  - file: packages/crm/src/controller/life/life.ts
    find: |
      this.#power.take(answer, nowMs) && this.#power.proofOf(replica.state, answer.target)
    replace: |
      this.#power.take(answer, nowMs)
