description: A node starts a resource before it has reported its promised watchdog armed.
caught-by: --script packages/simulator/test/clusters/witness-watchdog-missing.txt
edits:
  - file: packages/crm/src/replicated/rules/authority.ts
    find: |
      awaitsWatchdog(state, intent.node)
    replace: |
      false
