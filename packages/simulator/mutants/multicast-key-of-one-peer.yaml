description: Multicast uses a key that only some peers have.
caught-by: --transport multicast --seeds 40 --from 1
edits:
  - file: packages/membership/src/core/links/link-sender.ts
    find: |
      peers.every(
    replace: |
      peers.some(
