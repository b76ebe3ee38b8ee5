description: Multicast uses a key that only some peers have.
caught-by: --transport multicast --seeds 60 --from 100
edits:
  - file: packages/membership/src/core/links/link-sender.ts
    find: |
      peers.every(
    replace: |
      peers.some(
