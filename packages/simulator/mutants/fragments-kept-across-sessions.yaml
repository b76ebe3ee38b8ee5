description: Frame fragments of a previous session are kept in the next session.
caught-by: --seeds 100 --from 15
edits:
  - file: packages/membership/src/core/links/peer-links.ts
    find: |
      this.reassembler = new Reassembler(this.#openBytesMax);
    replace: ''
