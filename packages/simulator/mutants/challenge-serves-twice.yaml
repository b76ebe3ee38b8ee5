description: The challenge that a session has answered serves again.
caught-by: --seeds 100 --from 78
edits:
  - file: packages/membership/src/core/protection/handshake.ts
    find: |
      this.#renewChallenge(nowMs);
      this.#formerChallenge = NOTHING;
    replace: ''
