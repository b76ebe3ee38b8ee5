description: A manager that its peers have evicted does not restart itself.
caught-by: --script packages/simulator/test/clusters/given-up-and-there.txt
edits:
  - file: packages/crm/src/controller/life/life.ts
    find: |
      effects.restart =
    replace: |
      void
