description: A peer that multicast reaches also gets unicast.
caught-by: --transport multicast --seeds 60 --from 76
edits:
  - file: packages/membership/src/core/links/multicast-sender.ts
    find: |
      return [...unreached];
    replace: |
      return peers;
