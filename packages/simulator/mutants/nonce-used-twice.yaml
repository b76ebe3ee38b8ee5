description: Two datagrams are encrypted with the same nonce.
caught-by: --seeds 60 --from 1
edits:
  - file: packages/membership/src/core/protection/sealer.ts
    find: |
      this.#counter += 1
    replace: |
      this.#counter += this.#keys.size === 1 ? 1 : 0
