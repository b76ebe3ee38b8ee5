description: After a forced step, the returning copy follows the primary and loses its own writes.
caught-by: --cluster --scenario databases --seeds 200 --from 1
edits:
  - file: packages/crm/src/replicated/rules/database-copies.ts
    find: |
      return hold !== 'if-promoted' || report.wasPrimary;
    replace: |
      return false;
  - file: packages/crm/src/member/databases/replica-steps.ts
    find: |
      const mayDiscard = record.replica?.node === self && record.replica.data === facts.data;
    replace: |
      const mayDiscard = facts.data !== null;
