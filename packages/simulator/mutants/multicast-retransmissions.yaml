description: A lost message is retransmitted by multicast.
caught-by: --transport multicast --seeds 60 --from 76
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      this.#outbox.send(this.#otherMembers, message.encoded)
    replace: |
      this.#outbox.multicast(this.#otherMembers, message.encoded)
