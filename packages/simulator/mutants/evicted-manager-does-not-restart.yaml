description: A manager that its peers have evicted does not restart itself.
caught-by: --script packages/simulator/test/clusters/evicted-manager-restarts.txt
edits:
  - file: packages/crm/src/member/local-role.ts
    find: |
      effects.restart =
    replace: |
      void
