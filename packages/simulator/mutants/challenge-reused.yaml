description: A handshake challenge stays valid after a session has answered it.
caught-by: --seeds 100 --from 78
edits:
  - file: packages/membership/src/core/protection/handshake.ts
    find: |
      this.#renewChallenge(nowMs);
      this.#formerChallenge = NOTHING;
    replace: ''
