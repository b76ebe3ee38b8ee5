description: A member with a message to send does not request the token of an idle ring.
caught-by: --seeds 100 --from 7
edits:
  - file: packages/membership/src/core/ordering/token-ring.ts
    find: |
      this.#outbox.send(holder, encodeFrame({ type: 'release-token', ring: this.instance.id }));
    replace: ''
