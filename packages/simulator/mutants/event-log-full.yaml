description: Once the event log is full, new entries are dropped instead of old ones.
caught-by: --script packages/simulator/test/clusters/event-log-full.txt
edits:
  - file: packages/crm/src/replicated/state/journal.ts
    find: |
      state.journal.splice(0, state.journal.length - JOURNAL_MAX)
    replace: |
      state.journal.splice(JOURNAL_MAX)
