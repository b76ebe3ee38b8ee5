description: Datagrams are encrypted with a key that the recipient does not have yet.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/links/link-sender.ts
    find: |
      peerKeyIds.length === 0 || peerKeyIds.includes(preferred)
    replace: |
      peerKeyIds.length >= 0
