description: A node continues without a win if its peer has shut down.
caught-by: --script packages/simulator/test/clusters/witness-peer-left.txt
edits:
  - file: packages/crm/src/replicated/replica.ts
    find: |
      needsWin ? !isWin : !isAlone(this.state, context.members)
    replace: |
      !isWin && !isAlone(this.state, context.members)
