description: Parts of frames of a former session are kept in the next.
caught-by: --seeds 100 --from 15
edits:
  - file: packages/membership/src/core/links/peer-links.ts
    find: |
      this.reassembler = new Reassembler(this.#openBytesMax);
    replace: ''
