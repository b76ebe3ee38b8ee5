description: A DRBD disk counts as ahead although its peer is up to date.
caught-by: --cluster --scenario drbd --seeds 30 --from 12
edits:
  - file: packages/crm/src/replicated/state/volume-standing.ts
    find: |
      peerDisk !== 'UpToDate' &&
    replace: |
      true &&
