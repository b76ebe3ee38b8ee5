description: A peer that multicast reaches also gets unicast.
caught-by: --transport multicast --seeds 40 --from 1
edits:
  - file: packages/membership/src/core/links/multicast-sender.ts
    find: |
      return [...unreached];
    replace: |
      return peers;
