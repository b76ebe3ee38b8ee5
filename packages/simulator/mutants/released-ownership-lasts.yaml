description: A node restarts a resource in place although its lost peer saw it stop.
caught-by: --systematic --scenario replanned-switchover-2 --from 6
edits:
  - file: packages/crm/src/replicated/rules/ownership.ts
    find: |
      ownership[kind] === 'released' || !online.has(node)
    replace: |
      !online.has(node)
