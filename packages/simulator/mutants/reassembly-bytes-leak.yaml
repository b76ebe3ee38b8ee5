description: The bytes of reassembled frames are never released from the reassembly limit.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/links/reassembler.ts
    find: |
      this.#openBytes -= open.bytes
    replace: |
      if (open.bytes === 0) this.#openBytes = 0
