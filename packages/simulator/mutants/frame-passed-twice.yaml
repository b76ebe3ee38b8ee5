description: A frame that arrives over two links is passed to the ring twice.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/links/frame-receiver.ts
    find: |
      session.frames.mark(fragment.frameSeq);
    replace: ''
