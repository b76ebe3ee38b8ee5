description: A host can be replaced while the witness's record still lets it win.
caught-by: --script packages/simulator/test/clusters/replacement-awaits-recorded-recovery.txt
edits:
  - file: packages/crm/src/replicated/rules/replacement.ts
    find: |
      return isRecoveryUnrecorded(state) ?
    replace: |
      return false ?
