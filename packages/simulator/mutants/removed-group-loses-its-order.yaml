description: The members of a removed group stop in the wrong order.
caught-by: --script packages/simulator/test/clusters/removed-group-stops-in-order.txt
edits:
  - file: packages/crm/src/replicated/rules/effective-configuration.ts
    find: |
      content.members.map(primitiveNow)
    replace: |
      content.members.map(primitiveNow).reverse()
