description: A session is accepted although it did not answer the challenge.
caught-by: --seeds 60 --from 24
edits:
  - file: packages/membership/src/core/protection/handshake.ts
    find: |
      if (!this.isFresh(hello.echo, nowMs)) return { type: 'known', wantsAnswer: true };
    replace: ''
