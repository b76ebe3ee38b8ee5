description: Giving up the writes of a DRBD host also gives up those that it makes after a later boot.
caught-by: --matrix recoveries --cell written-again/bmc/cold-start/keep
edits:
  - file: packages/crm/src/replicated/apply/nodes/returning-writers.ts
    find: |
      ?.givenUpBoot === wroteAlone?.boot
    replace: |
      ?.givenUpBoot !== undefined
