description: Multicast uses a datagram size that reaches only some peers.
caught-by: --transport multicast --seeds 60 --from 228
edits:
  - file: packages/membership/src/core/links/multicast-sender.ts
    find: |
      Math.min(
    replace: |
      Math.max(
