description: A peer that multicast does not reach gets no unicast.
caught-by: --transport multicast --seeds 60 --from 76
edits:
  - file: packages/membership/src/core/links/multicast-sender.ts
    find: |
      else unreached.add(peer);
    replace: ''
