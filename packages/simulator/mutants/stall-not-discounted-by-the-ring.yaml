description: The ring does not restart its timeouts after the node's own stall.
caught-by: --seeds 150 --from 5
edits:
  - file: packages/membership/src/core/ring/ring-core.ts
    find: |
      if (outbox.isArmed('consensus')) outbox.arm('consensus', options.timing.consensusTimeoutMs);
      if (!outbox.isArmed('token-loss')) return;
    replace: |
      if (options !== undefined) return;
