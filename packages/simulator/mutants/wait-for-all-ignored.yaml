description: Quorum does not wait for all nodes after a boot.
caught-by: --seeds 60 --from 5
edits:
  - file: packages/membership/src/core/quorum/quorum.ts
    find: |
      waitingFor = waitForAll && !this.#allSeen ? this.#absent(members) : []
    replace: |
      waitingFor: readonly NodeName[] = []
