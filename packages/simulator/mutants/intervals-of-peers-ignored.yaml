description: A node holds the idle token for longer than a peer with a faster timing waits for it.
caught-by: --script packages/simulator/test/clusters/timing-changed-one-node-at-a-time.txt
edits:
  - file: packages/membership/src/core/ring/ring-context.ts
    find: |
      tokenHoldMs: shortest('tokenHoldMs')
    replace: |
      tokenHoldMs: own.tokenHoldMs
