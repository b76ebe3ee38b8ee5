description: The status advises a change while a node cannot write it to disk.
caught-by: --cluster --scenario advice --seeds 20 --from 3058
edits:
  - file: packages/crm/src/status/verdict/next-steps.ts
    find: |
      absence ?? unwritable
    replace: |
      absence
