description: A node fences its peer before it has won.
caught-by: --script packages/simulator/test/clusters/witness-nobody-wins.txt
edits:
  - file: packages/crm/src/replicated/rules/authority.ts
    find: |
      intent.kind === 'fence' && awaitsWin(partition)
    replace: |
      false
