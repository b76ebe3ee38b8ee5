description: Datagrams are sealed with a key that their recipient does not hold yet.
caught-by: --seeds 100 --from 2
edits:
  - file: packages/membership/src/core/links/link-sender.ts
    find: |
      peerKeyIds.length === 0 || peerKeyIds.includes(preferred)
    replace: |
      peerKeyIds.length >= 0
