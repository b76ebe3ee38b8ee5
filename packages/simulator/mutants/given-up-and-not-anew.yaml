description: A manager that the others have given up does not begin anew.
caught-by: --script packages/simulator/test/clusters/given-up-and-there.txt
edits:
  - file: packages/crm/src/controller/life/life.ts
    find: |
      effects.restart =
    replace: |
      void
