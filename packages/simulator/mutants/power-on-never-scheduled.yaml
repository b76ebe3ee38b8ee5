description: A host that was fenced with reboot is never powered on again.
caught-by: --script packages/simulator/test/clusters/powered-on-once.txt
edits:
  - file: packages/crm/src/replicated/machines/fencing-region.ts
    find: |
      POWER_ON_SCHEDULED: '#powered-off'
    replace: |
      POWER_ON_SCHEDULED: '#ended'
