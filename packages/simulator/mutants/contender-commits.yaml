description: One of two nodes commits a change before its lost peer is fenced.
caught-by: --script packages/simulator/test/clusters/change-while-peer-is-lost.txt
edits:
  - file: packages/crm/src/replicated/rules/authority.ts
    find: |
      contender: 'peer-not-fenced'
    replace: |
      contender: null
