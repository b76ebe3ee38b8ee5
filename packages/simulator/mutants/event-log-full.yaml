description: Once the event log is full, new entries are dropped instead of old ones.
caught-by: --script packages/simulator/test/clusters/event-log-full.txt
edits:
  - file: packages/crm/src/replicated/reporting/journal.ts
    find: |
      journal.splice(0, journal.length - JOURNAL_MAX)
    replace: |
      journal.splice(JOURNAL_MAX)
