description: Members are not notified of the new incarnation of a node that is reachable but outside their ring.
caught-by: --seeds 100 --from 1
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      if (isBeside && this.#context.isPlausible(ring.seq)) this.#above.onPeerMet(from, incarnation, ring.seq);
    replace: ''
