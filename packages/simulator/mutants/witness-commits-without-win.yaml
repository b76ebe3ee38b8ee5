description: A node commits a change before it has won.
caught-by: --script packages/simulator/test/clusters/witness-nobody-wins.txt
edits:
  - file: packages/crm/src/replicated/rules/authority.ts
    find: |
      if (needsWin(partition)) return 'witness-not-won';
    replace: |
      if (needsWin(partition)) return null;
