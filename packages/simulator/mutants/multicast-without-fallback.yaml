description: A peer that multicast does not reach gets no unicast.
caught-by: --transport multicast --seeds 40 --from 1
edits:
  - file: packages/membership/src/core/links/multicast-sender.ts
    find: |
      else unreached.add(peer);
    replace: ''
