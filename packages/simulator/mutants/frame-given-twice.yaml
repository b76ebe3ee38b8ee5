description: A frame that comes over two links is given to the ring twice.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/links/links-core.ts
    find: |
      session.frames.mark(fragment.frameSeq);
    replace: ''
