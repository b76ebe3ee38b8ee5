description: A node promotes a resource in place although its lost peer saw the demotion.
caught-by: --systematic --scenario promotion-2 --from 93
edits:
  - file: packages/crm/src/replicated/rules/ownership.ts
    find: |
      ownership.promote === 'active' && isConfirmedUnpromoted
    replace: |
      ownership.promote === 'active' && state === 'stopped'
