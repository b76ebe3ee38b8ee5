description: A multicast datagram is not recorded in the replay window.
caught-by: --transport multicast --seeds 60 --from 76
edits:
  - file: packages/membership/src/core/links/frame-receiver.ts
    find: |
      window.mark(counter);
    replace: ''
