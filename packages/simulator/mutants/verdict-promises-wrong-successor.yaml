description: The last other node is promised as the successor, whatever the scheduler would choose.
caught-by: --cluster --scenario verdicts --seeds 20 --from 8
edits:
  - file: packages/crm/src/status/takeover-outlook.ts
    find: |
      recorded.get(`${id} ${node}`)
    replace: |
      others.at(-1)
