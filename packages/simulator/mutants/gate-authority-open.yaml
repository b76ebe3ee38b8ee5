description: A start is dispatched although the authority denies it.
caught-by: --script packages/simulator/test/clusters/no-start-before-membership-is-durable.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      startDenialOf(input, action) === null
    replace: |
      true
