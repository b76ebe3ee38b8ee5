description: A multicast datagram is not recorded in the replay window.
caught-by: --transport multicast --seeds 40 --from 1
edits:
  - file: packages/membership/src/core/links/multicast-admission.ts
    find: |
      window.mark(counter);
    replace: ''
