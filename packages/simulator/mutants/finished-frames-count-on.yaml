description: The bytes of frames that were put together count as unfinished for ever.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/links/reassembler.ts
    find: |
      this.#openBytes -= open.bytes
    replace: |
      if (open.bytes === 0) this.#openBytes = 0
