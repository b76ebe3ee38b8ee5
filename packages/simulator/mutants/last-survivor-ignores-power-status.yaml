description: After a boot, the last survivor of two nodes resumes whatever power state its peer's fence device reports.
caught-by: --script packages/simulator/test/clusters/last-survivor-overridden-by-recover.txt
edits:
  - file: packages/crm/src/member/local-role.ts
    find: |
      this.#power.take(answer, nowMs) && this.#power.proofOf(replica.state, answer.target)
    replace: |
      this.#power.take(answer, nowMs)
